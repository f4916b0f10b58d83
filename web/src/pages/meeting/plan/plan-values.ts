// Converts between a draft meeting and the values of its form.

import type { FieldProblem } from "../../../api/problem";
import type { Schemas } from "../../../api/types";
import { messages } from "../../../i18n/messages";
import type { Rules } from "../../../rules/presets";
import { zoneOf } from "../../write/draft/draft-values";
import { effectiveRules } from "../../write/draft-rules";
import { toZonedInput } from "../../write/time/time-zone";
import { errorIf, TEXT_LIMITS } from "../../write/validation";
import { agendaText } from "../agenda/agenda-lines";
import { type AgendaValues, MAX_ITEMS } from "../agenda/agenda-values";
import { itemField, itemRequest, itemValuesOf, type SpaceFacts, validateItem } from "../agenda/item-values";
import type { Meeting } from "../core/types";
import { requireTime } from "../register/officer-input";

const text = messages<typeof import("../../../i18n/meeting-plan.en.json")>("meeting-plan");

const USUAL_LENGTH = 3 * 3_600_000;
export const NOTICE_DAYS = 21;
const MAX_PROXIES = 1000;

type Details = Meeting["details"];

/** A chair or secretary who is not chosen yet has an empty id. */
export type Officers = Meeting["officers"];

/** Times are in the space's time zone. */
export interface PlanValues {
  title: string;
  form: Details["form"];
  startsAt: string;
  endsAt: string;
  place: string;
  joining: string;
  proxyLimit: string;
  /** Null leaves it to the form and the officers. */
  paper: boolean | null;
  /** Null for the quorum of the space. */
  quorum: NonNullable<Rules["quorum"]> | null;
  officers: Officers;
  agenda: AgendaValues;
}

export const hasPlace = (form: Details["form"]) => form === "HALL" || form === "HYBRID";
export const isOnline = (form: Details["form"]) => form === "ONLINE" || form === "HYBRID";

const hasTwoOfficers = ({ chairId, secretaryId, tellerIds }: Officers) =>
  new Set([chairId, secretaryId, ...tellerIds].filter(Boolean)).size > 1;

export const allowsPaper = ({ paper, form, officers }: PlanValues) =>
  paper ?? (form !== "ONLINE" && hasTwoOfficers(officers));

export function emptyPlan(userId: string, { settings }: SpaceFacts): PlanValues {
  return {
    title: text("title.usual"),
    form: "HALL",
    startsAt: "",
    endsAt: "",
    place: "",
    joining: "",
    proxyLimit: effectiveRules(null, settings).delegation?.depth === "0" ? "0" : "",
    paper: null,
    quorum: null,
    officers: { chairId: userId, secretaryId: userId, tellerIds: [] },
    agenda: { lines: "", items: [], removed: [] },
  };
}

export function planOf({ details, officers, items }: Meeting, facts: SpaceFacts, now = Date.now()): PlanValues {
  const { title, form, place, joining, proxyLimit, paper, quorum } = details;
  const [start, end] = [Date.parse(details.startsAt), Date.parse(details.endsAt)];
  const shown = (at: number) => toZonedInput(new Date(at), zoneOf(facts.settings));
  return {
    title,
    form,
    startsAt: form === "POSTAL" && start <= now ? "" : shown(start),
    endsAt: form !== "POSTAL" && end - start === USUAL_LENGTH ? "" : shown(end),
    place: place ?? "",
    joining: joining ?? "",
    proxyLimit: String(proxyLimit ?? ""),
    paper: hasTwoOfficers(officers) ? paper : null,
    quorum: quorum ?? null,
    officers,
    agenda: {
      lines: agendaText(items.map((item) => item.text.title)),
      items: items.map((item) => itemValuesOf(item, facts)),
      removed: [],
    },
  };
}

export function validateOfficers({ chairId, secretaryId }: Officers): (FieldProblem | null)[] {
  return [
    errorIf(!chairId, "officers.chairId", text("flaw.officer")),
    errorIf(!secretaryId, "officers.secretaryId", text("flaw.officer")),
  ];
}

export function validatePlan(values: PlanValues): (FieldProblem | null)[] {
  const {
    form,
    startsAt,
    endsAt,
    officers,
    proxyLimit,
    agenda: { items },
  } = values;
  const long = items.findIndex(({ title }) => [...title].length > TEXT_LIMITS.title);
  return [
    errorIf(endsAt !== "" && endsAt <= startsAt, "endsAt", text("flaw.end")),
    errorIf(
      items.length === 0 || items.length > MAX_ITEMS,
      "items",
      text("flaw.items", { found: items.length, most: MAX_ITEMS }),
    ) ??
      errorIf(long >= 0, "items", text("flaw.title", { number: long + 1, most: TEXT_LIMITS.title })) ??
      errorIf(form === "POSTAL" && items.every(({ kind }) => kind === "heading"), "items", text("flaw.no-vote")),
    ...items.flatMap((item, i) => validateItem(item, `items[${i}].`)),
    ...validateOfficers(officers),
    errorIf(allowsPaper(values) && !hasTwoOfficers(officers), "paper", text("flaw.paper")),
    errorIf(
      !/^\d*$/.test(proxyLimit) || Number(proxyLimit) > MAX_PROXIES,
      "proxyLimit",
      text("flaw.proxies", { most: MAX_PROXIES }),
    ),
  ];
}

export function planRequest(values: PlanValues, facts: SpaceFacts): Schemas["MeetingRequest"] {
  const { title, form, place, joining, proxyLimit, quorum, officers, agenda } = values;
  const time = (name: "startsAt" | "endsAt") =>
    values[name] ? requireTime(name, values[name], zoneOf(facts.settings)) : null;
  return {
    title: title.trim(),
    form,
    startsAt: time("startsAt"),
    endsAt: time("endsAt"),
    place: hasPlace(form) || (form === "POSTAL" && allowsPaper(values)) ? place : null,
    joining: isOnline(form) ? joining : null,
    proxyLimit: proxyLimit === "" ? null : Number(proxyLimit),
    paper: allowsPaper(values),
    ...(quorum && { quorum }),
    officers,
    items: agenda.items.map((item) => itemRequest(item, facts)),
  };
}

/** The field of the form that shows an error in this part of the request. */
export function planField(field: string): string {
  return itemField(field)
    .replace(/\]\.title$/, "].system")
    .replace(/^quorum\..*/, "quorum")
    .replace(/^(?:officers\.)?(chairId|secretaryId|tellerIds).*/, "officers.$1");
}

/** The whole days that a notice sent now leaves until the meeting, or until the end of a postal vote. */
export function daysOfNotice({ form, startsAt, endsAt }: Details, now = Date.now()): number {
  return Math.max(0, Math.floor((Date.parse(form === "POSTAL" ? endsAt : startsAt) - now) / 86_400_000));
}

/** Whether a postal vote has a limit for proxies, but opens before anyone can give one. */
export function promisesLateProxies({ form, proxyLimit, startsAt }: Details, now = Date.now()): boolean {
  return form === "POSTAL" && !!proxyLimit && Date.parse(startsAt) <= now;
}
