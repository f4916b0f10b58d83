// Validates the meeting form in the browser, so that each error can say how to fix it.

import type { FieldProblem } from "../../../../api/problem";
import { messages } from "../../../../i18n/messages";
import { errorIf, TEXT_LIMITS } from "../../../write/validation";
import { MAX_ITEMS } from "../../agenda/agenda-values";
import { validateItem } from "../../agenda/item-values";
import type { Meeting } from "../../core/types";
import { validateOfficers } from "../plan-errors";
import { hasTwoOfficers, votesOf } from "../plan-facts";
import { allowsPaper, type PlanValues } from "./plan-values";

const text = messages<typeof import("../../../../i18n/meeting-plan.en.json")>("meeting-plan");

const MAX_PROXIES = 1000;

export function validatePlan(values: PlanValues): (FieldProblem | null)[] {
  const { form, startsAt, endsAt, officers, proxyLimit } = values;
  const { items } = values.agenda;
  const itemWithLongTitle = items.find(({ title }) => [...title].length > TEXT_LIMITS.title);
  return [
    errorIf(endsAt !== "" && endsAt <= startsAt, "endsAt", text("flaw.end")),
    errorIf(
      items.length === 0 || items.length > MAX_ITEMS,
      "items",
      text("flaw.items", { found: items.length, most: MAX_ITEMS }),
    ) ??
      errorIf(
        !!itemWithLongTitle,
        "items",
        text("flaw.title", { number: itemWithLongTitle?.number ?? "", most: TEXT_LIMITS.title }),
      ) ??
      errorIf(form === "POSTAL" && items.every(({ isHeading }) => isHeading), "items", text("flaw.no-vote")),
    ...items.slice(0, MAX_ITEMS).flatMap((item, i) => validateItem(item, `items[${i}].`)),
    ...validateOfficers(officers),
    errorIf(allowsPaper(values) && !hasTwoOfficers(officers), "paper", text("flaw.paper")),
    errorIf(
      !/^\d*$/.test(proxyLimit) || Number(proxyLimit) > MAX_PROXIES,
      "proxyLimit",
      text("flaw.proxies", { most: MAX_PROXIES }),
    ),
  ];
}

/** A correction must not lower the proxy limit or remove items that have votes or amendments. */
export function validateCorrection(
  { proxyLimit, agenda }: PlanValues,
  { details, items }: Meeting,
): (FieldProblem | null)[] {
  const lost = items.filter(({ id }) => !agenda.items.some(({ stored, isHeading }) => stored?.id === id && !isHeading));
  const hasAmendment = (states: RegExp) =>
    lost.find(({ amendments }) => amendments.some(({ state }) => states.test(state)));
  const voted = lost.find((item) => votesOf(item).length > 0) ?? hasAmendment(/ADOPTED/);
  const amended = hasAmendment(/PROPOSED|ADMITTED|OUTDATED/);
  return [
    errorIf(
      proxyLimit !== "" && Number(proxyLimit) < (details.proxyLimit ?? Number.POSITIVE_INFINITY),
      "proxyLimit",
      text("flaw.fewer-proxies"),
    ),
    errorIf(!!voted, "items", text("flaw.voted", { title: voted?.text.title ?? "" })) ??
      errorIf(!!amended, "items", text("flaw.amended", { title: amended?.text.title ?? "" })),
  ];
}
