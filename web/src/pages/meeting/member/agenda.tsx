import { lazy } from "../../../components/loading/lazy";
import { Disclosure } from "../../../components/page/disclosure";
import { Badge } from "../../../components/text/badge";
import { messages } from "../../../i18n/messages";
import { formatNumber } from "../../../i18n/numbers";
import { useVoter } from "../../proposal/vote/voter-context";
import { NotInNotice, OutcomeBadge } from "../core/item-marks";
import { SubjectText } from "../core/subject-view";
import type { Floor, Item, VoteState } from "../core/types";
import type { LiveMeeting } from "../core/use-meeting";
import { VoteResult } from "../core/vote-result";
import { Amendments } from "./amendments";
import type { Seat } from "./seat";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

const OwnBallot = lazy(() => import("../ballot/own-ballot"), ["ballot", "vote"], null, "at-once");
const ItemRules = lazy(() => import("./item-rules"), ["rules"], null, "at-once");

interface Props {
  live: LiveMeeting;
  floor: Floor;
  seat: Seat | null;
}

/** The items, each folded with its text, amendments, results and receipts. `without` has those on a postal ballot. */
export function Agenda({ without, ...props }: Props & { without: string[] }) {
  const { items } = props.live.meeting;
  return items.length === without.length ? null : (
    <section class="stack tight">
      <h2>{text(without.length > 0 ? "agenda.rest" : "tab.member")}</h2>
      <ol class="member-agenda">
        {items.map(
          (item, i) => !without.includes(item.id) && <AgendaItem key={item.id} {...props} item={item} number={i + 1} />,
        )}
      </ol>
    </section>
  );
}

function AgendaItem({ live, floor, seat, item, number }: Props & { item: Item; number: number }) {
  const { voting } = item;
  const votes = floor.votes.filter(({ itemId }) => itemId === item.id);
  const last = votes.findLast(({ amendmentId }) => amendmentId === null);
  const hasAmendments = item.amendments.some(({ state }) => state !== "WITHDRAWN");
  const title = (
    <span class="agenda-title">
      <span>
        {formatNumber(number)}. <bdi>{item.text.title}</bdi>
      </span>
      {!item.inNotice && <NotInNotice />}
      {last ? (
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
        <Disclosure title={title}>
          {() => (
            <>
              <SubjectText subject={{ item, amendment: null }} />
              {voting && !last && (
                <Disclosure title={text("rules")}>{() => <ItemRules voting={voting} scale={live.scale} />}</Disclosure>
              )}
              <Amendments live={live} item={item} seat={seat} />
              {votes.map((vote) => (
                <EndedVote key={vote.proposalId} seat={seat} vote={vote} />
              ))}
            </>
          )}
        </Disclosure>
      )}
    </li>
  );
}

function EndedVote({ seat, vote }: { seat: Seat | null; vote: VoteState }) {
  const { proposalId, phase, amendmentId } = vote;
  const { hasOnlyLink } = useVoter();
  return phase === "PENDING" || phase === "ACTIVE" ? null : (
    <div class="card stack">
      {amendmentId && <p class="quiet small">{text("amendment")}</p>}
      {phase === "CLOSED" ? <VoteResult id={proposalId} /> : <p>{text(`phase.${phase}`)}</p>}
      {seat && phase !== "CANCELED" && <OwnBallot key={phase} id={proposalId} />}
      {!hasOnlyLink && <a href={`/p/${proposalId}`}>{text("to-vote")}</a>}
    </div>
  );
}
