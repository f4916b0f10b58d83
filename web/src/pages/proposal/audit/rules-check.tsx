import { useEffect, useState } from "preact/hooks";
import type { Schemas } from "../../../api/types";
import { canonicalJson } from "../../../audit/canonical-json";
import { sha256Hex } from "../../../audit/sha256";
import { messages } from "../../../i18n/messages";
import { FindingList, Hash } from "./findings";

const text = messages<typeof import("../../../i18n/check.en.json")>("check");

/** What can be checked before there is a result: that the rules have their published hash. */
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
