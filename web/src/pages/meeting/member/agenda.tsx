import { lazy } from "../../../components/loading/lazy";
import { Disclosure } from "../../../components/page/disclosure";
import { Badge } from "../../../components/text/badge";
import { isElection } from "../../../count/model";
import { choiceName } from "../../../i18n/choice-name";
import { messages } from "../../../i18n/messages";
import { formatList } from "../../../i18n/numbers";
import { useVoter } from "../../proposal/vote/voter-context";
import { NotInNotice, OutcomeBadge } from "../core/subject/item-badges";
import { decidingVoteOn, hasOwnOptions, isVoidVote, itemNumberOf, winnersOf } from "../core/subject/subjects";
import type { Floor, Item, Meeting, VoteState } from "../core/types";
import type { LiveMeeting } from "../core/use-meeting";
import { VoteResult } from "../core/vote/vote-result";
import { Amendments } from "./amendments";
import { ItemContent } from "./item-content";
import type { MeetingMember } from "./meeting-member";
import { exclusionSentences, Sentences, termsOf } from "./representation";
import { CancelReason } from "./vote-outcomes";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

const OwnBallot = lazy(() => import("../ballot/own-ballot"), ["ballot", "vote"], null, "at-once");
const ItemRules = lazy(() => import("./item-rules"), ["rules"], null, "at-once");

interface Props {
  live: LiveMeeting;
  floor: Floor;
  member: MeetingMember | null;
}

/**
 * The agenda items, each folded with its text, amendments, results and receipts. `without` lists the ids that the
 * postal ballot already shows.
 */
export function Agenda({ without, ...props }: Props & { without: string[] }) {
  const { items } = props.live.meeting;
  return items.length === without.length ? null : (
    <section class="stack tight">
      <h2>{text(without.length > 0 ? "agenda.rest" : "tab.member")}</h2>
      <ol class="member-agenda">
        {items.map((item) => !without.includes(item.id) && <AgendaItem key={item.id} {...props} item={item} />)}
      </ol>
    </section>
  );
}

function AgendaItem({ live, floor, member, item }: Props & { item: Item }) {
  const { meeting } = live;
  const { voting } = item;
  const votes = floor.votes.filter(({ itemId }) => itemId === item.id);
  const last = decidingVoteOn(item.id, floor);
  const isUndecided = !last || isVoidVote(last);
  const winners = hasOwnOptions(item) ? winnersOf(item) : [];
  const isCorrected = meeting.steps.some(({ correction }) => correction?.itemIds.includes(item.id));
  const hasAmendments = item.amendments.some(({ state }) => state !== "WITHDRAWN");
  const title = (
    <span class="agenda-title">
      <span>
        {itemNumberOf(meeting, item)}. <bdi>{item.text.title}</bdi>
      </span>
      {!item.inNotice && <NotInNotice />}
      {isCorrected && !last && <Badge tone="accent">{text("corrected.item")}</Badge>}
      {last?.phase === "CLOSED" && winners.length > 0 ? (
        <strong class="small">
          {text(voting && isElection(voting.system, voting.rules ?? {}) ? "elected" : "chosen", {
            names: formatList(winners.map(choiceName)),
          })}
        </strong>
      ) : last ? (
        <OutcomeBadge vote={last} system={voting?.system} />
      ) : (
        hasAmendments && <Badge>{text("amendment")}</Badge>
      )}
    </span>
  );
  return (
    <li aria-current={item.id === floor.itemId && floor.state === "NOTICED" ? "step" : undefined}>
      {voting === null && item.text.body.trim() === "" ? (
        title
      ) : (
        <Disclosure title={title} startsOpen={floor.itemId === null && item.text.body.includes("](/files/")}>
          {() => (
            <>
              <ItemContent item={item} floor={floor} />
              {member && voting && <Sentences of={exclusionSentences(member, termsOf(item, floor))} />}
              {voting && isUndecided && (
                <Disclosure title={text("rules")}>{() => <ItemRules voting={voting} scale={live.scale} />}</Disclosure>
              )}
              <Amendments live={live} item={item} member={member} />
              {votes.map((vote) => (
                <EndedVote key={vote.proposalId} meeting={meeting} member={member} vote={vote} />
              ))}
            </>
          )}
        </Disclosure>
      )}
    </li>
  );
}

interface EndedVoteProps {
  meeting: Meeting;
  member: MeetingMember | null;
  vote: VoteState;
}

function EndedVote({ meeting, member, vote }: EndedVoteProps) {
  const { proposalId, phase, amendmentId, noBallots } = vote;
  const { hasOnlyLink } = useVoter();
  return phase === "PENDING" || phase === "ACTIVE" ? null : (
    <div class="card stack">
      {amendmentId && <p class="quiet small">{text("amendment")}</p>}
      {phase !== "CLOSED" ? (
        <p>{text(`phase.${phase}`)}</p>
      ) : noBallots ? (
        <p>{text("no-ballots")}</p>
      ) : (
        <VoteResult id={proposalId} />
      )}
      <CancelReason meeting={meeting} vote={vote} />
      {member && !isVoidVote(vote) && <OwnBallot key={phase} id={proposalId} holds={member.holds} />}
      {!hasOnlyLink && <a href={`/p/${proposalId}`}>{text("to-vote")}</a>}
    </div>
  );
}
