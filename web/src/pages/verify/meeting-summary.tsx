import type { VerifiedMeeting } from "../../audit/meeting/verify-meeting";
import { reachesMargin, type Share } from "../../audit/statement/margin";
import type { Statement } from "../../audit/statement/statement";
import { messages } from "../../i18n/messages";
import { formatNumber } from "../../i18n/numbers";
import { formatMoment, RowList } from "../proposal/audit/statement-view";
import { distinctTitles } from "./distinct-titles";

const text = messages<typeof import("../../i18n/verdict.en.json")>("verdict");

/** Shows a meeting's notice from the public log, and which outcomes depend on trusting the platform or officers. */
export default function MeetingSummary({ notice, votes, canceled, corrections }: VerifiedMeeting) {
  const statements = votes.flatMap(({ statement }) => statement ?? []);
  const titles = distinctTitles(statements.map(({ title }) => title));
  const titlesDependingOn = (shareOf: (statement: Statement) => Share | undefined) =>
    statements
      .flatMap((one, i) => (reachesMargin(shareOf(one) ?? { weight: 0n, members: 0 }, one.margin) ? [titles[i]] : []))
      .join("; ") || text("decisive.none");
  const { form, place, paper, proxyLimit } = notice;
  return (
    <div class="stack">
      <RowList
        rows={[
          { label: text("decisive.platform"), value: titlesDependingOn(({ platform }) => platform) },
          { label: text("decisive.officers"), value: titlesDependingOn(({ officers }) => officers?.together) },
        ]}
      />
      <p>{text("explain")}</p>
      <p>{text("no-keys")}</p>
      {canceled.map(({ id, title, ballots, by, reason }) => (
        <p key={id}>
          {text("canceled", { title, ballots })}{" "}
          {by === undefined ? text("canceled.unnamed") : text(by ? "canceled.by" : "canceled.platform")}{" "}
          {by && <code class="hash">{by}</code>} {reason && text("reason", { reason })}
        </p>
      ))}
      {corrections.map(({ first, at, reason, keepsAgenda }) => (
        <p key={at}>
          {text("corrected", { first: formatMoment(first), at: formatMoment(at) })}{" "}
          {!keepsAgenda && text("corrected.agenda")} {reason && text("reason", { reason })}
        </p>
      ))}
      <p>{text("notice")}</p>
      <RowList
        rows={[
          { label: text("notice.at"), value: formatMoment(notice.at) },
          { label: text("notice.form"), value: text.find(`form.${form}`) ?? "" },
          {
            label: text("period"),
            value: text("period.value", { from: formatMoment(notice.startsAt), to: formatMoment(notice.endsAt) }),
          },
          ...(place ? [{ label: text("notice.place"), value: String(place) }] : []),
          { label: text("notice.paper"), value: text(paper === "true" ? "allowed" : "forbidden") },
          {
            label: text("notice.proxies"),
            value: proxyLimit === null ? text("notice.proxies.any") : formatNumber(Number(proxyLimit)),
          },
        ]}
      />
    </div>
  );
}
