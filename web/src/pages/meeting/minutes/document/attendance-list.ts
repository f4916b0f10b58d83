// Builds the minutes' attendance list from the check-in log: who was present or represented, and the totals.
import { language } from "../../../../i18n/language";
import { messages } from "../../../../i18n/messages";
import { formatNumber } from "../../../../i18n/numbers";
import { formatAmount, unitWeight, withUnit } from "../../../../i18n/weights";
import { type Block, paragraphs, tables } from "../../../minutes/blocks";
import { type AttendancePeriod, periodsOf, startOf, stopOf, timeOf } from "./periods";
import { countedVotes, endOf, joinSentences, type MeetingRecords, openingTimeOf, timeFormatterOf } from "./records";

const text = messages<typeof import("../../../../i18n/meeting-minutes.en.json")>("meeting-minutes");
const shared = messages<typeof import("../../../../i18n/minutes.en.json")>("minutes");

/** A longer list continues in a further table, which may go into a further file. */
const ROWS_PER_TABLE = 500;

interface Attendee {
  id: string;
  how: string;
  /** "absent": left before the opening, or their proxy holder did not come. "guest": has no own vote. */
  standing: "present" | "represented" | "absent" | "guest";
}

export function attendanceList(records: MeetingRecords): Block[] {
  const { meeting, record, journal, nameOf, withWeights } = records;
  const weights = new Map(record.attendees.map(({ memberId, weight }) => [memberId, BigInt(weight)]));
  const isWeighted = [...weights.values()].some((weight) => weight > 0n && weight !== unitWeight(record));
  const { compare } = new Intl.Collator(language());
  const people = attendeesOf(records, weights).sort((one, other) => compare(nameOf(one.id), nameOf(other.id)));
  const head = [shared("name"), shared("attendance"), record.weightUnit ?? shared("weight")];
  const rows = people.map(({ id, how }) => [
    nameOf(id),
    how,
    weights.get(id) ? formatAmount(weights.get(id) ?? 0n, record) : "",
  ]);
  const undone = journal.filter(({ undoes, postponed }) => undoes && !postponed).length;
  const blocks: Block[] = [
    { type: "SECTION", text: meeting.details.form === "POSTAL" ? shared("attendance") : text("attendance") },
    ...paragraphs(totals(people, isWeighted ? weights : null, records)),
  ];
  while (rows.length > 0) {
    const columns = isWeighted && withWeights ? 3 : 2;
    blocks.push(...tables([head, ...rows.splice(0, ROWS_PER_TABLE)].map((row) => row.slice(0, columns))));
  }
  return [...blocks, ...paragraphs(undone > 0 ? text("undone", { number: undone }) : "")];
}

function attendeesOf(records: MeetingRecords, weights: ReadonlyMap<string, bigint>): Attendee[] {
  const { meeting, record, journal, nameOf } = records;
  const periods = periodsOf(journal);
  const isPostal = meeting.details.form === "POSTAL";
  const opened = Date.parse(openingTimeOf(records));
  const during = periodFormatter(records);
  const excluded = new Set(record.votes.flatMap((vote) => vote.excluded));
  const staysOf = (id: string) =>
    (periods.get(id) ?? []).filter((one) => one.from.kind === "IN" && stopOf(one) > opened);
  const holderAttended = (proxy: AttendancePeriod, holder = proxy.from.holderId ?? "") =>
    isPostal
      ? weights.has(holder)
      : staysOf(holder).some((stay) => startOf(stay) < stopOf(proxy) && startOf(proxy) < stopOf(stay));
  return [...new Set([...periods.keys(), ...(isPostal ? weights.keys() : [])])].flatMap((id): Attendee[] => {
    const own = (periods.get(id) ?? []).filter((one) => one.from.kind === "IN" || stopOf(one) > opened);
    const words = own.map((one) => {
      const { holderId } = one.from;
      const how = holderId
        ? text(holderAttended(one) ? "by" : "by.absent", { name: nameOf(holderId) })
        : text("present");
      return joinSentences(how, during(one));
    });
    if (own.length === 0) {
      return isPostal && weights.get(id) ? [{ id, how: text("took-part"), standing: "present" }] : [];
    }
    if (weights.size > 0 && !weights.get(id) && !excluded.has(id)) {
      return [{ id, how: [...words, text("guest")].join("; "), standing: "guest" }];
    }
    const standing =
      staysOf(id).length > 0
        ? "present"
        : own.some((one) => one.from.holderId && holderAttended(one))
          ? "represented"
          : "absent";
    return [{ id, how: words.join("; "), standing }];
  });
}

/** Returns a formatter for a period's times. It omits them if the period covers the whole meeting. */
function periodFormatter(records: MeetingRecords): (period: AttendancePeriod) => string {
  const clock = timeFormatterOf(records);
  const opened = Date.parse(openingTimeOf(records));
  const closed = Date.parse(endOf(records.meeting) ?? "") || Number.POSITIVE_INFINITY;
  return (period) => {
    const from = startOf(period) > opened && clock(timeOf(period.from));
    const until = period.until && stopOf(period) < closed && clock(timeOf(period.until));
    return joinSentences(
      from && (until ? text("span", { from, until }) : text("span.from", { from })),
      !from && until && text("span.until", { until }),
      (period.from.heldAt || period.until?.heldAt) && `(${shared("afterwards")})`,
    );
  };
}

/** The attendance totals. The member count and total weight are known only from votes without exclusions. */
function totals(people: Attendee[], weights: ReadonlyMap<string, bigint> | null, records: MeetingRecords): string {
  const attending = people.filter(({ standing }) => standing === "present" || standing === "represented");
  const represented = attending.filter(({ standing }) => standing === "represented").length;
  const whole = countedVotes(records)
    .filter(({ vote }) => vote.excluded.length === 0)
    .map(({ decided: { proposal, result } }) => ({ ...result.result.eligible, proposal }));
  const members = BigInt(whole.at(-1)?.voters ?? 0);
  const weighted = whole.findLast(({ proposal }) => !proposal.rules?.oneMemberOneVote);
  const totalWeight =
    weighted && unitWeight(weighted.proposal) === unitWeight(records.record) ? BigInt(weighted.weight) : 0n;
  const weight = attending.reduce((sum, { id }) => sum + (weights?.get(id) ?? 0n), 0n);
  const outOf = (part: bigint, of: bigint, format: (amount: bigint) => string) =>
    of > 0n && part <= of ? text("of", { number: format(part), all: format(of) }) : format(part);
  return joinSentences(
    text(records.meeting.details.form === "POSTAL" ? "totals.postal" : "totals", {
      present: attending.length - represented,
      represented,
      together: outOf(BigInt(attending.length), members, formatNumber),
    }),
    weights &&
      attending.every(({ id }) => weights.has(id)) &&
      text("named", {
        name: shared("weight"),
        value: withUnit(
          outOf(weight, totalWeight, (amount) => formatAmount(amount, records.record)),
          records.record,
        ),
      }),
  );
}
