import type { Schemas } from "../../../api/types";
import { Chosen } from "../../../ballots/chosen";
import { useExplain } from "../../../words/problems";
import { words } from "../../../words/words";
import { termsOf } from "../terms";
import { useBallotName } from "../voter";
import { forget, type Sent } from "./cast";
import { Unsure } from "./unsure";
import { useCast } from "./use-cast";

const text = words<typeof import("../../../words/vote.en.json")>("vote");

interface Props {
  proposal: Schemas["Proposal"];
  sent: Sent;
  onStored(receipt: Schemas["Receipt"], reason: string | null): void;
  onDrop(): void;
}

/** A ballot of an earlier visit that did not arrive. Only the person decides whether it is sent now. */
export function Lost({ proposal, sent, onStored, onDrop }: Props) {
  const explain = useExplain();
  const { casting, cast, again } = useCast(proposal.id, (receipt) => onStored(receipt, sent.reason));
  const name = useBallotName(proposal.id);
  const drop = () => {
    forget(name);
    onDrop();
  };
  return (
    <div class="stack">
      <h3>{text("lost")}</h3>
      <p>{text("lost.hint")}</p>
      <div class="ballot-paper">
        <Chosen {...termsOf(proposal)} choice={sent.choice} />
        {sent.reason && <blockquote dir="auto">{sent.reason}</blockquote>}
      </div>
      <div role="alert">{casting.name === "refused" && <p class="error">{explain(casting.problem)}</p>}</div>
      {casting.name === "unsure" ? (
        <Unsure {...casting} again={again} />
      ) : (
        <div class="row">
          {casting.name !== "refused" && (
            <button
              type="button"
              class="button primary"
              onClick={() => cast(sent)}
              aria-busy={casting.name === "sending"}
            >
              {text("lost.send")}
            </button>
          )}
          {casting.name !== "sending" && (
            <button type="button" class="button" onClick={drop}>
              {text("lost.drop")}
            </button>
          )}
        </div>
      )}
    </div>
  );
}
