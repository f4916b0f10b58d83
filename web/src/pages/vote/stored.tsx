import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { Schemas } from "../../api/types";
import { Chosen } from "../../ballots/chosen";
import { canonical } from "../../check/canonical";
import { saveFile } from "../../parts/file/save-file";
import { Fold } from "../../parts/page/fold";
import { Icon } from "../../parts/picture/icon";
import { CopyButton } from "../../parts/text/copy";
import { Time, useNow } from "../../parts/text/time";
import { words } from "../../words/words";
import { termsOf } from "./terms";

const text = words<typeof import("../../words/vote.en.json")>("vote");

interface Props {
  proposal: Schemas["Proposal"];
  ballot: Pick<Schemas["MyBallot"], "choice" | "reason" | "receipt">;
  /** Whether it was stored just now: then the focus goes here. */
  isNew?: boolean;
  /** Left out once the vote is over. */
  onChange?: () => void;
  /** The next step. */
  children?: ComponentChildren;
}

/** My vote as it is stored, with the receipt that proves it. */
export function Stored({ proposal, ballot, isNew = false, onChange, children }: Props) {
  const { receipt, reason, choice } = ballot;
  const heading = useRef<HTMLHeadingElement>(null);
  const isFinal = useIsFinal(proposal);
  useEffect(() => {
    if (isNew) {
      heading.current?.focus();
    }
  }, [isNew]);
  const save = () => {
    // The text that the server hashed, so that programs can check the file as it is.
    const name = `receipt-${proposal.number}-${receipt.revision}.json`;
    saveFile(new File([canonical(receipt)], name, { type: "application/json" }));
  };
  return (
    <div class="stack stored">
      <h3 ref={heading} tabIndex={-1}>
        <Icon name="check" />
        {text("stored")}
      </h3>
      <div class="ballot-paper">
        <Chosen {...termsOf(proposal)} choice={choice} />
        {reason && <blockquote dir="auto">{reason}</blockquote>}
        <p class="quiet small">
          <Time at={receipt.castAt} />
          {receipt.revision > 1 && ` · ${text("revision", { revision: receipt.revision })}`}
        </p>
      </div>
      {children}
      <div class="row">
        <button type="button" class="button small" onClick={save}>
          <Icon name="download" />
          {text("save")}
        </button>
        {onChange && !isFinal && (
          <button type="button" class="button small" onClick={onChange}>
            {text("change")}
          </button>
        )}
      </div>
      {onChange && isFinal && <p class="quiet small">{text("final")}</p>}
      <Fold title={text("receipt")}>
        {() => (
          <>
            <p>{text("receipt.hint")}</p>
            <code class="hash">{receipt.ballotHash}</code>
            <p class="row">
              <CopyButton value={receipt.ballotHash} />
              <a href={`/p/${proposal.id}/check`}>{text("receipt.check")}</a>
            </p>
          </>
        )}
      </Fold>
    </div>
  );
}

/** Whether the rules no longer allow another vote. */
function useIsFinal({ rules, endsAt }: Schemas["Proposal"]): boolean {
  const last = new Date(new Date(endsAt).getTime() - Number(rules?.finalMinutes ?? 0) * 60_000);
  const now = useNow(last.toISOString());
  return rules?.changeOfVote === "NONE" || (rules?.changeOfVote === "UNTIL_LAST" && now >= last);
}
