// Shows which proxies a ballot includes, and lets the holder vote separately for each giver (represented member).

import { Button } from "../../../components/form/button";
import { useDraft } from "../../../components/form/drafts";
import { messages } from "../../../i18n/messages";
import { formatList } from "../../../i18n/numbers";
import { useStore } from "../../../store";
import { useIsFinal } from "../../proposal/vote/stored-ballot";
import { useBallotStorageKey } from "../../proposal/vote/voter-context";
import type { MeetingMember } from "../member/meeting-member";
import { countedGiversOf, type Giver, giverName, type VoteTerms } from "../member/representation";
import type { BallotSet } from "./ballot-set";
import { GiverBallot } from "./giver-ballot";
import { slotOf } from "./slots";
import type { Ballot } from "./use-ballot";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

/**
 * The givers whose weight a ballot includes: from the vote's electorate once loaded, else from the check-in list.
 * `others` has the ids of givers who are not on that list.
 */
export function giversIncludedIn({ voter }: Pick<Ballot, "voter">, member: MeetingMember, terms: VoteTerms) {
  if (voter === undefined) {
    return { givers: countedGiversOf(member, terms), others: [] };
  }
  const flows = voter?.received ?? [];
  const givers = flows.flatMap(({ ownerId, amount }): Giver[] =>
    member.holds.filter(({ id }) => id === ownerId).map((giver) => ({ ...giver, weight: amount })),
  );
  return { givers, others: flows.map(({ ownerId }) => ownerId).filter((id) => !givers.some((one) => one.id === id)) };
}

interface Props {
  /** The member's own ballot. */
  ballot: Ballot;
  member: MeetingMember;
  terms: VoteTerms;
  set: BallotSet;
  isReview?: boolean;
}

export function BallotProxies({ ballot, member, terms, set, isReview = false }: Props) {
  const { proposal } = ballot;
  const states = useStore(member.outbox.ballots);
  const [opened, setOpened] = useDraft<{ ids: string[] }>(`givers/${useBallotStorageKey(proposal.id)}`, { ids: [] });
  const isSettled = useIsFinal(proposal) && !!(ballot.stored || ballot.pending);
  const hasSeparateBallot = (id: string) => {
    const { stored, pending, hasNoVote } = states[slotOf(proposal.id, id)] ?? {};
    return !!(stored || pending || hasNoVote) || (opened.ids.includes(id) && !isSettled);
  };
  const { givers, others } = giversIncludedIn(ballot, member, terms);
  const together = givers.filter(({ id }) => !hasSeparateBallot(id));
  const unnamed = others.filter((id) => !hasSeparateBallot(id)).length;
  const names = together.map((giver) => giverName(giver, proposal, terms));
  if (unnamed > 0) {
    names.push(text("proxy.others", { count: unnamed }));
  }
  const hasNoOwnWeight = member.weight === "0";
  // A proxy holder without own weight casts the last giver's vote with their own ballot.
  const canVoteSeparately =
    !isReview && !isSettled && together.length > 0 && (!hasNoOwnWeight || together.length + unnamed > 1);
  const lateGivers = countedGiversOf(member, terms).filter(({ id }) => !givers.some((giver) => giver.id === id));
  return (
    <>
      {names.length > 0 && (
        <p>
          <strong>{text(hasNoOwnWeight ? "proxy.held.only" : "proxy.held", { names: formatList(names) })}</strong>
        </p>
      )}
      {canVoteSeparately &&
        (proposal.rules?.secret ? (
          <p class="small">{text("giver.secret")}</p>
        ) : (
          <div class="row">
            {together.map(({ id, name }) => (
              <Button
                key={id}
                kind="small"
                label={text("giver.open", { name })}
                onClick={() => setOpened({ ids: [...opened.ids, id] })}
              />
            ))}
          </div>
        ))}
      {lateGivers.map(({ id, name }) => (
        <p key={id}>{text("proxy.late", { name })}</p>
      ))}
      {!ballot.stored && !!ballot.voter?.given.length && <p>{text("proxy.unless-you")}</p>}
      {givers.map(
        (giver) =>
          hasSeparateBallot(giver.id) && (
            <GiverBallot
              key={giver.id}
              {...{ proposal, set, isReview }}
              giverId={giver.id}
              name={giverName(giver, proposal, terms)}
              outbox={member.outbox}
              onDiscard={() => setOpened({ ids: opened.ids.filter((id) => id !== giver.id) })}
            />
          ),
      )}
    </>
  );
}
