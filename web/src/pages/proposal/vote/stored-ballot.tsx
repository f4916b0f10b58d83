// The user's stored ballot with its receipt, and the button to change it.

import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { api } from "../../../api/client";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ChoiceSummary } from "../../../ballots/choice-summary";
import { saveFile } from "../../../components/file/save-file";
import { ActionButton } from "../../../components/form/action-button";
import { Button, ButtonLink } from "../../../components/form/button";
import { Disclosure } from "../../../components/page/disclosure";
import { Icon } from "../../../components/picture/icon";
import { CopyButton } from "../../../components/text/copy-button";
import { Time, useNow } from "../../../components/text/time";
import { PersonName } from "../../../connected/person";
import { isEncrypted } from "../../../count/model";
import { canonicalJson } from "../../../crypto/canonical-json";
import { messages } from "../../../i18n/messages";
import { formatList } from "../../../i18n/numbers";
import { type BallotProposal, ballotSpecOf, isOnPaper } from "./ballot-spec";
import { signedBallots } from "./cast/send-ballot";
import { useVoter } from "./voter-context";

const text = messages<typeof import("../../../i18n/vote.en.json")>("vote");

interface Props {
  proposal: BallotProposal;
  ballot: Pick<Schemas["MyBallot"], "choice" | "reason" | "receipt">;
  /** Whether it was stored just now: then the focus goes here. */
  isNew?: boolean;
  /** Left out once the vote is over. */
  onChange?: () => void;
  /** Shown below the ballot, such as a link to the next vote. */
  children?: ComponentChildren;
}

export function StoredBallot({ proposal, ballot, isNew = false, onChange, children }: Props) {
  const { receipt, reason, choice } = ballot;
  const heading = useRef<HTMLHeadingElement>(null);
  const { id: readerId, hasOnlyLink, space, holder } = useVoter();
  const castBy = receipt.castBy === readerId ? null : receipt.castBy;
  // A ballot cast by a proxy holder is never final: the member's own ballot replaces it.
  const isFinal = useIsFinal(proposal) && !castBy;
  const holderName = castBy === holder?.id ? holder?.name : castBy && !hasOnlyLink && <PersonName id={castBy} />;
  const withdrawn = formatList(proposal.choices.filter((_, i) => proposal.withdrawn?.includes(i + 1)));
  const kept = signedBallots(proposal.id).find((one) => one.receipt.ballotHash === receipt.ballotHash);
  useEffect(() => {
    if (isNew) {
      heading.current?.focus();
    }
  }, [isNew]);
  const save = async () => {
    // Without a connection, the receipt is saved without its signature.
    const mine =
      kept ??
      (await api.get("/api/v1/proposals/{id}/ballot", { path: { id: proposal.id } }).then(
        ({ data }) => data,
        () => null,
      ));
    const signed = mine?.receipt.ballotHash === receipt.ballotHash && {
      receipt,
      receiptSignature: mine.receiptSignature,
      keyFingerprint: mine.keyFingerprint,
    };
    const name = `receipt-${proposal.number}-${receipt.revision}.json`;
    saveFile(new File([canonicalJson(signed || receipt)], name, { type: "application/json" }));
  };
  return (
    <div class="stack stored">
      <h3 ref={heading} tabIndex={-1}>
        <Icon name="check" />
        {text(receipt.castBy ? "stored.for" : "stored")}
      </h3>
      {castBy && <p>{holderName ? text.with("stored.by", { name: holderName }) : text("stored.by-holder")}</p>}
      <div class="ballot-paper">
        <ChoiceSummary {...ballotSpecOf(proposal)} choice={choice} />
        {isEncrypted(choice) && <p class="small">{text("secret.stored")}</p>}
        {reason && <blockquote dir="auto">{reason}</blockquote>}
        <p class="quiet small">
          <Time at={receipt.castAt} />
          {isOnPaper(proposal, receipt) && ` · ${text("on-paper")}`}
          {receipt.revision > 1 && ` · ${text("revision", { revision: receipt.revision })}`}
        </p>
      </div>
      {onChange && !isFinal && withdrawn && (
        <p role="status">
          <strong>{text("stored.withdrawn", { names: withdrawn })}</strong>
        </p>
      )}
      {children}
      <div class="row">
        <ActionButton kind="small" onPress={save}>
          <Icon name="download" />
          {text("save")}
        </ActionButton>
        {onChange && !isFinal && <Button kind="small" label={text("change")} onClick={onChange} />}
      </div>
      {onChange && isFinal && <p class="quiet small">{text("final")}</p>}
      <Disclosure title={text("receipt")}>
        {() => (
          <>
            <p>{text("receipt.hint")}</p>
            <code class="hash">{receipt.ballotHash}</code>
            <p class="row">
              <CopyButton value={receipt.ballotHash} />
              {receipt.castBy !== readerId && (!hasOnlyLink || space?.visibility === "PUBLIC") && (
                <ButtonLink kind="small" label={text("receipt.check")} href={`/p/${proposal.id}/check`} />
              )}
            </p>
            <p>{text("save-signed.hint")}</p>
            <KeyFingerprint id={proposal.id} known={kept?.keyFingerprint} />
          </>
        )}
      </Disclosure>
    </div>
  );
}

function KeyFingerprint({ id, known }: { id: string; known: string | null | undefined }) {
  const fingerprint =
    useGet(known ? null : "/api/v1/proposals/{id}/ballot", { path: { id } }).data?.keyFingerprint ?? known;
  return fingerprint ? (
    <>
      <p>{text("receipt.key")}</p>
      <code class="hash">{fingerprint}</code>
    </>
  ) : null;
}

/** Whether the rules no longer allow changing a ballot. */
export function useIsFinal({ rules, endsAt }: BallotProposal): boolean {
  const last = new Date(new Date(endsAt).getTime() - Number(rules?.finalMinutes ?? 0) * 60_000);
  const now = useNow(last.toISOString());
  return rules?.changeOfVote === "NONE" || (rules?.changeOfVote === "UNTIL_LAST" && now >= last);
}
