// The differences between ordinary, meeting and token votes on a proposal's page. `ordinaryVote` has the defaults.
import type { ComponentChildren, ComponentType } from "preact";
import type { Schemas } from "../../../api/types";
import type { InHall } from "../../../results/turnout";
import { allowedStopActions, type StopAction, type Viewer } from "../stop-actions";
import type { BallotStepsProps } from "../vote/cast/ballot-steps";

export interface VoteKind {
  /** The message keys that differ by kind. */
  texts: Record<"published" | "stoppedByAuthor", keyof typeof import("../../../i18n/proposal.en.json")> &
    Record<"delegates" | "receivedWeight", keyof typeof import("../../../i18n/vote.en.json")>;
  /** Whether a quorum of voters counts members or wallet addresses. */
  voterUnit: "members" | "addresses";
  /** Whether the key facts load the electorate. */
  needsElectorate: boolean;
  /** Whether admins can close or extend the vote on this page. */
  isEndedByAdmins: boolean;
  /** Whether a voter can give a proxy for this vote before it opens. */
  offersProxy: boolean;
  /** Whether the live tally stream also sends the user's own ballot. */
  streamsOwnBallot: boolean;
  /** Whether the list of ballots is sorted by weight, largest first, with abbreviated weights. */
  ranksBallots: boolean;
  stopActions(viewer: Viewer): StopAction[];
  /** Shown above the proposal's text. */
  header?(viewer: Viewer, onChange: () => void): ComponentChildren;
  /** Says who may vote, if that is not the members. */
  voters?(electorate: Schemas["Electorate"] | null): ComponentChildren;
  /** Shown above the options until the vote opens. */
  openingNotice?: ComponentChildren;
  /** Replaces the default ballot form. */
  Ballot?: ComponentType<CustomBallotProps>;
  /** The ids of members who are barred from this vote. */
  excluded?: readonly string[];
  /** Set if turnout is measured against the people present at a meeting. */
  hall?: InHall | undefined;
}

export interface VoteProps {
  proposal: Schemas["Proposal"];
  kind: VoteKind;
}

export interface CustomBallotProps {
  proposal: Schemas["Proposal"];
  /** The ballot form. Passed as a prop, because importing it would split the JS chunk of ordinary votes. */
  Steps: ComponentType<BallotStepsProps>;
  /** Shown in place of the form to someone who cannot vote. */
  options: ComponentChildren;
  onReady(): void;
  onCast(revision: number): void;
}

export function ordinaryVote(proposal: Schemas["Proposal"]): VoteKind {
  const { state, rules } = proposal;
  const isHidden = state === "ACTIVE" && rules?.visibility === "HIDDEN_UNTIL_CLOSE";
  return {
    texts: {
      published: "published",
      stoppedByAuthor: "withdrawn",
      delegates: "delegated",
      receivedWeight: "voters.received",
    },
    voterUnit: "members",
    // A visible tally already has the quorum's numbers, so only hidden votes need the electorate.
    needsElectorate: isHidden && !!Number(rules?.quorum?.numerator),
    isEndedByAdmins: !!rules?.ending?.chair,
    offersProxy: rules?.delegation?.depth !== "0",
    streamsOwnBallot: true,
    ranksBallots: false,
    stopActions: (viewer) => allowedStopActions(proposal, viewer),
  };
}
