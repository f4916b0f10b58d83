import { useEffect, useState } from "preact/hooks";
import type { Schemas } from "../../api/types";
import { Notice } from "../../components/page/notice";
import { CopyButton } from "../../components/text/copy-button";
import { messages } from "../../i18n/messages";
import { tabStorage } from "../../storage";

const text = messages<typeof import("../../i18n/proposal.en.json")>("proposal");

/** Confirms to the author, once, that the proposal is published. The form leaves the number of voters for it. */
export function PublishedNotice({ proposal: { id, state, rules } }: { proposal: Schemas["Proposal"] }) {
  const key = `published/${id}`;
  const [voters] = useState(() => tabStorage.getItem(key));
  useEffect(() => tabStorage.removeItem(key), [key]);
  return voters !== null && (state === "PENDING" || state === "ACTIVE") ? (
    <Notice
      tone="good"
      icon="check"
      remedy={<CopyButton value={`${location.origin}/p/${id}`} label={text("copy-link")} />}
    >
      {rules?.token ? text("published.token") : text("published", { count: Number(voters) })}
    </Notice>
  ) : null;
}
