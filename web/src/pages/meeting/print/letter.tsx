// The printed notice for one person: agenda, code, ballots and proxy form.

import { shapeOf } from "../../../components/file/file-key";
import { QUIET_ZONE, toSvgPath } from "../../../components/picture/qr-code";
import { encodeQr } from "../../../components/picture/qr-encoder";
import Markdown from "../../../components/text/markdown";
import { findReferences } from "../../../files/markdown-references";
import { choiceName } from "../../../i18n/choice-name";
import { formatDate } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";
import { formatList } from "../../../i18n/numbers";
import { hasOwnOptions } from "../core/subject/subjects";
import type { Meeting } from "../core/types";
import type { LiveMeeting } from "../core/use-meeting";
import { ItemTitle } from "./item-title";
import { LetterHead, plainName } from "./letter-head";
import type { PaperBallots } from "./paper-ballots";
import { FillInLines, formatInFull, PrintoutHeader } from "./printout-header";
import { isRehearsal, type Person } from "./recipients";

const text = messages<typeof import("../../../i18n/meeting-print.en.json")>("meeting-print");

interface Props {
  live: LiveMeeting;
  zone: string;
  person: Person;
  /** Only members who cannot sign in have one. */
  code: string | undefined;
  /** Undefined unless the meeting allows paper: only then is this component loaded. */
  Ballots: typeof PaperBallots | undefined;
}

export function Letter(props: Props) {
  const { live, zone, person, Ballots } = props;
  const { form, paper, proxyLimit, startsAt } = live.meeting.details;
  const canVote = person.weight !== "0";
  const takesProxies = proxyLimit !== 0 && (form !== "POSTAL" || Date.parse(startsAt) > Date.now());
  return (
    <div class="meeting-letter">
      <section class="paper">
        <LetterHead live={live} zone={zone} person={person} />
        <h2>
          {text("notice")}: <bdi>{live.meeting.details.title}</bdi>
        </h2>
        {isRehearsal(live.meeting) && (
          <p>
            <strong>{text("rehearsal")}</strong>
          </p>
        )}
        <Corrections meeting={live.meeting} zone={zone} />
        <Invitation {...props} />
        <AccessInstructions {...props} />
        <Agenda meeting={live.meeting} />
      </section>
      {canVote && paper && Ballots && <Ballots live={live} zone={zone} person={person} />}
      {canVote && takesProxies && <ProxyForm {...props} />}
    </div>
  );
}

/** Mentions the last correction, and the meeting's previous date. */
function Corrections({ meeting: { steps, details }, zone }: { meeting: Meeting; zone: string }) {
  const all = steps.filter(({ correction }) => correction);
  const last = all.at(-1);
  const earlier = all
    .map(({ correction }) => correction?.before.startsAt)
    .filter((at) => at && Date.parse(at) !== Date.parse(details.startsAt))
    .at(-1);
  return last ? (
    <p>
      <strong>
        {text("corrected", { date: formatDate(new Date(last.at), zone) })}{" "}
        {earlier && text("corrected.start", { time: formatInFull(earlier, zone) })}
      </strong>{" "}
      <bdi>{last.text}</bdi>
    </p>
  ) : null;
}

function Invitation({ live, zone, person }: Props) {
  const { form, startsAt, endsAt, place, joining, convener, message } = live.meeting.details;
  const facts = [
    ["start", formatInFull(startsAt, zone)],
    ["end", form === "POSTAL" && formatInFull(endsAt, zone)],
    [form === "POSTAL" ? "return-to" : "place", place],
    ["joining", joining],
    ["convener", convener],
  ] as const;
  return (
    <>
      <p>{text("hello", { name: plainName(person) })}</p>
      <p>{text(`form.${form}`)}</p>
      {message && (
        <p class="letter-text" dir="auto">
          {message}
        </p>
      )}
      <dl>
        {facts.map(
          ([name, value]) =>
            value && (
              <div key={name}>
                <dt>{text(name)}</dt>
                <dd>
                  <bdi>{value}</bdi>
                </dd>
              </div>
            ),
        )}
      </dl>
    </>
  );
}

function AccessInstructions({ live, person, code }: Props) {
  if (person.invited) {
    return <p>{text("way.invited")}</p>;
  }
  const path = code ? "/code" : `/m/${live.meeting.id}`;
  // Drawn at once, unlike QrCode: the browser prints right after this is shown.
  const modules = encodeQr(location.origin + path + (code ? `#${code}` : ""));
  const size = modules.length + 2 * QUIET_ZONE;
  return (
    <div class="way-in">
      <svg class="qr-code" role="img" aria-label={text("qr")} viewBox={`0 0 ${size} ${size}`}>
        <path d={toSvgPath(modules)} />
      </svg>
      <div>
        <h3>{text("way")}</h3>
        <p>{text.with(code ? "way.code" : "way.sign-in", { address: <b dir="ltr">{location.host + path}</b> })}</p>
        {code && (
          <>
            <p>
              <bdi class="letter-code" dir="ltr">
                {code}
              </bdi>
            </p>
            <p>{text("way.secret")}</p>
          </>
        )}
      </div>
    </div>
  );
}

function Agenda({ meeting }: { meeting: Meeting }) {
  const documents = findReferences(meeting.items.map((item) => item.text.body).join("\n")).filter(
    ({ key }) => !shapeOf(key),
  );
  return (
    <>
      <h3>{text("agenda")}</h3>
      {meeting.items.map((item, i) => (
        <div key={item.id} class="paper-item">
          <ItemTitle item={item} number={i + 1} />
          {item.text.body && <Markdown>{item.text.body}</Markdown>}
          {hasOwnOptions(item) && <p>{text("options", { names: formatList(item.text.choices.map(choiceName)) })}</p>}
        </div>
      ))}
      {documents.length > 0 && <p>{text("documents", { names: formatList(documents.map(({ name }) => name)) })}</p>}
    </>
  );
}

function ProxyForm({ live, zone, person }: Props) {
  const { proxyLimit, form } = live.meeting.details;
  return (
    <section class="paper">
      <PrintoutHeader live={live} zone={zone} title={text("proxy")} />
      <p>{text.with("proxy.text", { name: <b dir="auto">{person.name}</b> })}</p>
      <FillInLines labels={[text("proxy.holder")]} />
      <FillInLines labels={[text("sign.date"), text("sign")]} />
      <p>
        {text(form === "POSTAL" ? "proxy.return.postal" : "proxy.return")}{" "}
        {proxyLimit !== null && text("proxy.limit", { limit: proxyLimit })}
      </p>
    </section>
  );
}
