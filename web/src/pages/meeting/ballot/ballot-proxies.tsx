// Says on a ballot whose weight it carries.
import { messages } from "../../../i18n/messages";
import { formatList } from "../../../i18n/numbers";
import { type Giver, giverName, giversOf, type VoteTerms } from "../member/representation";
import type { Seat } from "../member/seat";
import type { Ballot } from "./use-ballot";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

/** The givers by the vote's electorate, and by the desk's list until that is read. Others are only counted. */
export function carriedBy({ voter }: Pick<Ballot, "voter">, seat: Seat, terms: VoteTerms) {
  if (voter === undefined) {
    return { givers: giversOf(seat, terms), others: 0 };
  }
  const flows = voter?.received ?? [];
  const givers = flows.flatMap(({ ownerId, amount }): Giver[] =>
    seat.holds.filter(({ id }) => id === ownerId).map((giver) => ({ ...giver, weight: amount })),
  );
  return { givers, others: flows.length - givers.length };
}

export function BallotProxies({ ballot, seat, terms }: { ballot: Ballot; seat: Seat; terms: VoteTerms }) {
  const { givers, others } = carriedBy(ballot, seat, terms);
  const names = givers.map((giver) => giverName(giver, ballot.proposal, terms));
  if (others > 0) {
    names.push(text("proxy.others", { count: others }));
  }
  const late = giversOf(seat, terms).filter(({ id }) => !givers.some((giver) => giver.id === id));
  return (
    <>
      {names.length > 0 && (
        <p>
          <strong>{text(seat.weight === "0" ? "proxy.held.only" : "proxy.held", { names: formatList(names) })}</strong>
        </p>
      )}
      {late.map(({ id, name }) => (
        <p key={id}>{text("proxy.late", { name })}</p>
      ))}
      {!ballot.stored && !!ballot.voter?.given.length && <p>{text("proxy.unless-you")}</p>}
    </>
  );
}
