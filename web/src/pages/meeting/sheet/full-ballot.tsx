import "../../chunks/ballot";
import { BallotFields } from "../../../ballots/ballot-fields";
import type { BallotProps } from "../../../ballots/kinds";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

/** A paper ballot with points or an order, in the voter's own form. */
export default function FullBallot(props: BallotProps) {
  return (
    <>
      <BallotFields {...props} />
      <button type="button" class="button small" onClick={() => props.onChange(null)}>
        {text("ballot.remove")}
      </button>
    </>
  );
}
