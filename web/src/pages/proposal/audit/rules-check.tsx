import { useEffect, useState } from "preact/hooks";
import type { Schemas } from "../../../api/types";
import { canonicalJson } from "../../../crypto/canonical-json";
import { sha256Hex } from "../../../crypto/sha256";
import { messages } from "../../../i18n/messages";
import { FindingList, Hash } from "./findings";

const text = messages<typeof import("../../../i18n/check.en.json")>("check");

/** Checks that the rules have their published hash, which is possible before there is a result. */
export function RulesCheck({ proposal: { rules, rulesHash } }: { proposal: Schemas["Proposal"] }) {
  const [hash, setHash] = useState<string | null>(null);
  useEffect(() => void sha256Hex(canonicalJson(rules)).then(setHash), [rules]);
  const isRight = hash === null ? null : hash === rulesHash;
  return (
    <div class="stack">
      <FindingList of={[{ title: text("rules"), isRight, more: <Hash of={rulesHash} /> }]} />
      <p class="quiet">{text("count.later")}</p>
    </div>
  );
}
