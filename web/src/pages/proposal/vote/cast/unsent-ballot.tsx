import type { Schemas } from "../../../../api/types";
import { ChoiceSummary } from "../../../../ballots/choice-summary";
import { Button } from "../../../../components/form/button";
import { useDescribeError } from "../../../../i18n/errors";
import { messages } from "../../../../i18n/messages";
import { ballotSpecOf } from "../ballot-spec";
import { useBallotStorageKey } from "../voter-context";
import { clearPendingBallot, type PendingBallot } from "./send-ballot";
import { UnconfirmedBallot } from "./unconfirmed-ballot";
import { useCastBallot } from "./use-cast-ballot";

const text = messages<typeof import("../../../../i18n/vote.en.json")>("vote");

interface Props {
  proposal: Schemas["Proposal"];
  sent: PendingBallot;
  onStored(receipt: Schemas["Receipt"], reason: string | null): void;
  onDrop(): void;
}

/** Shows a ballot of an earlier visit that never reached the server, and lets the voter send or discard it. */
export function UnsentBallot({ proposal, sent, onStored, onDrop }: Props) {
  const describeError = useDescribeError();
  const { casting, cast, retry } = useCastBallot(proposal.id, (receipt) => onStored(receipt, sent.reason));
  const name = useBallotStorageKey(proposal.id);
  const drop = () => {
    clearPendingBallot(name);
    onDrop();
  };
  return (
    <div class="stack">
      <h3>{text(sent.signed ? "unsure" : "lost")}</h3>
      <p>{text("lost.hint")}</p>
      <div class="ballot-paper">
        <ChoiceSummary {...ballotSpecOf(proposal)} choice={sent.choice} />
        {sent.reason && <blockquote dir="auto">{sent.reason}</blockquote>}
      </div>
      <div role="alert">{casting.name === "refused" && <p class="error">{describeError(casting.problem)}</p>}</div>
      {casting.name === "unsure" ? (
        <UnconfirmedBallot {...casting} retry={retry} />
      ) : (
        <div class="row">
          {casting.name !== "refused" && (
            <Button
              kind="primary"
              label={text("lost.send")}
              onClick={() => cast(sent)}
              aria-busy={casting.name === "sending"}
            />
          )}
          {casting.name !== "sending" && <Button label={text("lost.drop")} onClick={drop} />}
        </div>
      )}
    </div>
  );
}
