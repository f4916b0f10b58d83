import { useEffect, useState } from "preact/hooks";
import { Notice } from "../../components/page/notice";
import { CopyButton } from "../../components/text/copy-button";
import { messages } from "../../i18n/messages";
import { tabStorage } from "../../storage";
import type { VoteProps } from "./kind/vote-kind";

const text = messages<typeof import("../../i18n/proposal.en.json")>("proposal");

/** Confirms to the author, once, that the proposal is published. The form has stored the number of voters. */
export function PublishedNotice({ proposal: { id, state }, kind }: VoteProps) {
  const key = `published/${id}`;
  const [voters] = useState(() => tabStorage.getItem(key));
  useEffect(() => tabStorage.removeItem(key), [key]);
  return voters !== null && (state === "PENDING" || state === "ACTIVE") ? (
    <Notice
      tone="good"
      icon="check"
      remedy={<CopyButton value={`${location.origin}/p/${id}`} label={text("copy-link")} />}
    >
      {text(kind.texts.published, { count: Number(voters) })}
    </Notice>
  ) : null;
}
