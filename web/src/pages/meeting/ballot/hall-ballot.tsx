import { ignoreEnter } from "../../../components/form/ignore-enter";
import { messages } from "../../../i18n/messages";
import type { BallotProposal } from "../../proposal/vote/ballot-spec";
import { BallotFacts } from "../../proposal/vote/cast/ballot-facts";
import { BallotBody } from "./ballot-body";
import type { Outbox } from "./outbox";
import { useBallot } from "./use-ballot";

const text = messages<typeof import("../../../i18n/vote.en.json")>("vote");

interface Props {
  /** Null between the votes. The page keeps this component, so that its code is there when a vote opens. */
  proposal: BallotProposal | null;
  outbox: Outbox;
}

/** The ballot of the vote that the chair has opened: choose, and cast. */
export default function HallBallot({ proposal, outbox }: Props) {
  return proposal && <OpenBallot key={proposal.id} proposal={proposal} outbox={outbox} />;
}

function OpenBallot({ proposal, outbox }: Props & { proposal: BallotProposal }) {
  const ballot = useBallot(proposal, outbox);
  const isBusy = ballot.isChecking || ballot.isEncrypting;
  const submit = (event: Event & { currentTarget: HTMLFormElement }) => {
    event.preventDefault();
    if (ballot.validate()) {
      void ballot.send();
    } else {
      event.currentTarget.querySelector<HTMLElement>(".ballot")?.focus();
    }
  };
  return (
    <form class="card my-vote" onSubmit={submit} onKeyDown={ignoreEnter} noValidate>
      <BallotBody ballot={ballot} takesFocus />
      {ballot.isEditable && (
        <>
          <BallotFacts proposal={proposal} />
          <button type="submit" class="button primary" disabled={isBusy} aria-busy={isBusy}>
            {text(ballot.stored ? "cast.again" : "cast")}
          </button>
        </>
      )}
    </form>
  );
}
