// How one kind of vote differs from another on the page of a proposal. An ordinary vote supplies the defaults.
import type { ComponentChildren, ComponentType } from "preact";
import type { Schemas } from "../../../api/types";
import type { InHall } from "../../../results/turnout";
import { allowedStopActions, type StopAction, type Viewer } from "../stop-actions";
import type { BallotStepsProps } from "../vote/cast/ballot-steps";

export interface VoteKind {
  /** Keys of messages. */
  texts: Record<"published" | "stoppedByAuthor", keyof typeof import("../../../i18n/proposal.en.json")> &
    Record<"delegates" | "receivedWeight", keyof typeof import("../../../i18n/vote.en.json")>;
  /** What a quorum of people counts. */
  voterUnit: "members" | "addresses";
  /** Whether the key facts load the electorate. */
  needsElectorate: boolean;
  /** Whether admins can close or extend the vote on this page. */
  isEndedByAdmins: boolean;
  /** Whether a voter can give a proxy for this vote before it opens. */
  offersProxy: boolean;
  /** Whether the stream of the tally also sends the reader's own ballot. */
  streamsOwnBallot: boolean;
  /** Whether the list of ballots begins with the largest, and shortens their weights. */
  ranksBallots: boolean;
  stopActions(viewer: Viewer): StopAction[];
  /** Shown above the proposal's text. */
  header?(viewer: Viewer, onChange: () => void): ComponentChildren;
  /** Says who may vote, if that is not the members. */
  voters?(electorate: Schemas["Electorate"] | null): ComponentChildren;
  /** Shown above the options until the vote opens. */
  openingNotice?: ComponentChildren;
  /** Replaces the ballot that a signed-in voter casts. */
  Ballot?: ComponentType<BallotProps>;
  /** The ids of members who are barred from this vote. */
  excluded?: readonly string[];
  /** Set if turnout is measured against the people in a hall. */
  hall?: InHall | undefined;
}

export interface VoteProps {
  proposal: Schemas["Proposal"];
  kind: VoteKind;
}

export interface BallotProps {
  proposal: Schemas["Proposal"];
  /** Passed in like `options`, because an import would split the files of ordinary votes. */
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
    // A visible tally has the number that the quorum needs, so most votes need no request.
    needsElectorate: isHidden && !!Number(rules?.quorum?.numerator),
    isEndedByAdmins: !!rules?.ending?.chair,
    offersProxy: rules?.delegation?.depth !== "0",
    streamsOwnBallot: true,
    ranksBallots: false,
    stopActions: (viewer) => allowedStopActions(proposal, viewer),
  };
}
