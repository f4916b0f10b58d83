// Converts between the plan of a meeting and the values of its form.

import { messages } from "../../../../i18n/messages";
import type { Rules } from "../../../../rules/presets";
import { zoneOf } from "../../../write/draft/draft-values";
import { effectiveRules } from "../../../write/draft-rules";
import { toZonedInput } from "../../../write/time/time-zone";
import { type AgendaValues, agendaRequest, agendaValuesOf, NO_AGENDA } from "../../agenda/agenda-values";
import { applyEditedFields } from "../../agenda/edited-fields";
import type { SpaceFacts } from "../../agenda/item-values";
import { upgradedItem } from "../../agenda/older-drafts";
import { requireTime } from "../../register/officer-input";
import { DEFAULT_DURATION_MS, type Form, hasPlace, hasTwoOfficers, isOnline, type Officers } from "../plan-facts";
import type { Plan } from "../stored-plan";

const text = messages<typeof import("../../../../i18n/meeting-plan.en.json")>("meeting-plan");

/** Times are in the space's time zone. */
export interface PlanValues {
  title: string;
  convener: string;
  message: string;
  form: Form;
  startsAt: string;
  endsAt: string;
  place: string;
  joining: string;
  proxyLimit: string;
  /** Whether paper ballots are allowed. Null means the default of `allowsPaper`. */
  paper: boolean | null;
  /** Null for the quorum of the space. */
  quorum: NonNullable<Rules["quorum"]> | null;
  officers: Officers;
  agenda: AgendaValues;
  /** Why a sent notice is corrected. */
  reason: string;
  /** The plan as the server had it when the form was filled. */
  stored: Plan | null;
}

/** By default, paper needs two officers, and in an online meeting also members without a mail address. */
export const allowsPaper = ({ paper, form, officers }: PlanValues, hasAddressless = false) =>
  paper ?? ((form !== "ONLINE" || hasAddressless) && hasTwoOfficers(officers));

export function emptyPlan(userId: string, { settings }: SpaceFacts): PlanValues {
  return {
    title: text("title.usual"),
    convener: "",
    message: "",
    form: "HALL",
    startsAt: "",
    endsAt: "",
    place: "",
    joining: "",
    proxyLimit: effectiveRules(null, settings).delegation?.depth === "0" ? "0" : "",
    paper: null,
    quorum: null,
    officers: { chairId: userId, secretaryId: userId, tellerIds: [] },
    agenda: NO_AGENDA,
    reason: "",
    stored: null,
  };
}

export function planValuesOf(stored: Plan, facts: SpaceFacts, now = Date.now()): PlanValues {
  const { title, convener, message, form, place, joining, proxyLimit, paper = false, quorum = null } = stored;
  const officers = stored.officers as Officers;
  const [start, end] = [Date.parse(stored.startsAt ?? ""), Date.parse(stored.endsAt ?? "")];
  const shown = (at: number) => toZonedInput(new Date(at), zoneOf(facts.settings));
  return {
    title,
    convener: convener ?? "",
    message: message ?? "",
    form,
    startsAt: form === "POSTAL" && start <= now ? "" : shown(start),
    endsAt: form !== "POSTAL" && end - start === DEFAULT_DURATION_MS ? "" : shown(end),
    place: place ?? "",
    joining: joining ?? "",
    proxyLimit: String(proxyLimit ?? ""),
    paper: hasTwoOfficers(officers) ? paper : null,
    quorum,
    officers,
    agenda: agendaValuesOf(stored.items, facts),
    reason: "",
    stored,
  };
}

/** Restores a form draft from the browser's storage. Upgrades drafts of older releases, which had fewer fields. */
export function restoredPlan(initial: PlanValues, kept: Partial<PlanValues>, facts: SpaceFacts): PlanValues {
  const values = { ...initial, ...kept };
  const items = values.agenda.items.map((item, key) => {
    const number = String(key + 1);
    return "line" in (item as object)
      ? item
      : { ...upgradedItem(item, facts), key, number, line: { title: item.title, number } };
  });
  return "taken" in (values.agenda as object)
    ? values
    : { ...values, agenda: { ...NO_AGENDA, lines: values.agenda.lines, items } };
}

function detailsOf(values: PlanValues, { settings }: SpaceFacts): Plan {
  const { title, convener, message, form, place, joining, proxyLimit, quorum, officers } = values;
  const time = (name: "startsAt" | "endsAt") =>
    values[name] ? requireTime(name, values[name], zoneOf(settings)) : null;
  return {
    title: title.trim(),
    convener: convener.trim() || null,
    message: message.trim() || null,
    form,
    startsAt: time("startsAt"),
    endsAt: time("endsAt"),
    place: ((hasPlace(form) || (form === "POSTAL" && allowsPaper(values))) && place.trim()) || null,
    joining: (isOnline(form) && joining.trim()) || null,
    proxyLimit: proxyLimit === "" ? null : Number(proxyLimit),
    paper: allowsPaper(values),
    ...(quorum && { quorum }),
    officers,
    items: [],
  };
}

/** Builds the request. For a stored plan, only the edited fields change. */
export function planRequest(values: PlanValues, facts: SpaceFacts): Plan {
  const { stored, agenda } = values;
  const edited = detailsOf(values, facts);
  const plan = stored ? applyEditedFields(stored, detailsOf(planValuesOf(stored, facts), facts), edited) : edited;
  // If the end is empty and the start has changed, send null, so that the server derives a new end.
  const endsAt = values.endsAt === "" && plan.startsAt !== stored?.startsAt ? null : (plan.endsAt ?? null);
  return { ...plan, endsAt, items: agendaRequest(agenda, facts) };
}
