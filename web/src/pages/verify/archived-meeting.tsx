import type { VerifiedMeeting } from "../../audit/meeting/verify-meeting";
import { messages } from "../../i18n/messages";
import { formatNumber } from "../../i18n/numbers";
import { formatWeight } from "../../i18n/weights";
import StatementView from "../proposal/audit/statement-view";
import ArchivedVote from "./archived-vote";
import { distinctTitles } from "./distinct-titles";

const text = messages<typeof import("../../i18n/check.en.json")>("check");

/** The decided votes in the archive of a meeting, in their order. */
export default function ArchivedMeeting({ votes }: Pick<VerifiedMeeting, "votes">) {
  const titles = distinctTitles(votes.map(({ shown }) => shown.title));
  return (
    <>
      {votes.map(({ number, shown, records: { scale }, statement, admitted }, i) => (
        <ArchivedVote
          key={shown.id}
          title={(number ? `${formatNumber(number)}. ` : "") + titles[i]}
          vote={shown}
          scale={scale}
        >
          {statement && <StatementView statement={statement} />}
          {admitted.count > 0 && (
            <p>{text("admitted", { number: admitted.count, weight: formatWeight(admitted.weight, scale) })}</p>
          )}
          {admitted.readdressed > 0 && <p>{text("admitted.readdressed", { number: admitted.readdressed })}</p>}
        </ArchivedVote>
      ))}
    </>
  );
}
