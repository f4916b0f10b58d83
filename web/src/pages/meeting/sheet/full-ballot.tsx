import "../../chunks/ballot";
import { BallotFields } from "../../../ballots/ballot-fields";
import type { BallotProps } from "../../../ballots/kinds";
import { Button } from "../../../components/form/button";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

/** Lets a teller enter a paper ballot with points or a ranking, using the same fields as a voter. */
export default function FullBallot(props: BallotProps) {
  return (
    <>
      <BallotFields {...props} />
      <Button kind="small" label={text("ballot.remove")} onClick={() => props.onChange(null)} />
    </>
  );
}
