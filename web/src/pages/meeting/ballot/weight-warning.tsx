// Warns before a secret ballot that unequal weights can reveal a choice.
import { useGet } from "../../../api/queries";
import { Icon } from "../../../components/picture/icon";
import { messages } from "../../../i18n/messages";
import { unitWeight } from "../../../i18n/weights";
import type { BallotProposal } from "../../proposal/vote/ballot-spec";
import type { MeetingMember } from "../member/meeting-member";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

export interface AttendanceTotals {
  totalWeight: string;
  members: number;
}

/** Whether ballots can differ in weight. Assumes so if the totals are unknown. */
export function isWeighted(
  proposal: BallotProposal,
  { weight, holds }: Pick<MeetingMember, "weight" | "holds">,
  totals: AttendanceTotals | null,
): boolean {
  const unit = unitWeight(proposal);
  const isOneEach =
    proposal.rules?.oneMemberOneVote ||
    (totals !== null && BigInt(weight) === unit && BigInt(totals.totalWeight) === BigInt(totals.members) * unit);
  return !isOneEach || holds.some(({ confirmed }) => confirmed);
}

interface Props {
  proposal: BallotProposal;
  member: MeetingMember;
  /** Null in a postal vote, which has no attendance totals. */
  totals: AttendanceTotals | null;
}

/** Renders the warning as an item for the list in `BallotFacts`. */
export function WeightWarning({ proposal, member, totals }: Props) {
  const { id, rules } = proposal;
  const needsTotals = rules?.secret && !rules.oneMemberOneVote && totals === null;
  const { data } = useGet(needsTotals ? "/api/v1/proposals/{id}/electorate" : null, { path: { id } });
  const frozen = data?.totalWeight && data.voters ? { totalWeight: data.totalWeight, members: data.voters } : null;
  return rules?.secret && isWeighted(proposal, member, totals ?? frozen) ? (
    <li>
      <Icon name="alert" />
      <strong>{text(rules.oneMemberOneVote ? "secret.proxies" : "secret.weighted")}</strong>
    </li>
  ) : null;
}
