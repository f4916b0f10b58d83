import type { ComponentChildren } from "preact";
import { lazy } from "../../../../components/loading/lazy";
import { Time } from "../../../../components/text/time";
import { messages } from "../../../../i18n/messages";
import { formatList, formatNumber } from "../../../../i18n/numbers";
import { quorumSentence } from "../../../../rules/voting-sentences";
import { zoneOf } from "../../../write/draft/draft-values";
import { effectiveRules } from "../../../write/draft-rules";
import { kindOf } from "../../agenda/item-kinds";
import { itemLabels } from "../../agenda/item-labels";
import { type ItemRequest, itemValuesOf } from "../../agenda/item-values";
import { useSpaceFacts } from "../../agenda/with-space-facts";
import type { OfficerProps } from "../../register/with-register";
import { storedPlan } from "../stored-plan";

const text = messages<typeof import("../../../../i18n/meeting-plan.en.json")>("meeting-plan");
const writeText = messages<typeof import("../../../../i18n/write.en.json")>("write");

const ItemPreview = lazy(() => import("./item-preview"), [], null, "at-once");

/** A read-only summary of a draft meeting, with the details and agenda that its notice will announce. */
export function PlanSummary({ live: { meeting, scale }, register }: OfficerProps) {
  const facts = useSpaceFacts();
  const { form, startsAt, endsAt, place, joining, proxyLimit, paper, quorum, convener, message } = meeting.details;
  const { chairId, secretaryId, tellerIds } = meeting.officers;
  const zone = zoneOf(facts.settings);
  const stored = storedPlan(meeting, facts).items;
  const names = (ids: string[]) => formatList(ids.map(register.nameOf));
  const rows: [string, ComponentChildren][] = [
    [text("convener"), convener],
    [text("form"), text(`form.${form}`)],
    [
      text("start"),
      (form !== "POSTAL" || Date.parse(startsAt) > Date.now()) && <Time key="start" at={startsAt} zone={zone} />,
    ],
    [writeText("end"), form === "POSTAL" && <Time key="end" at={endsAt} zone={zone} />],
    [text(form === "POSTAL" ? "return-address" : "place"), place],
    [text("joining"), joining],
    [text("chairId"), names([chairId])],
    [text("secretaryId"), names([secretaryId])],
    [text("tellerIds"), names(tellerIds)],
    [text("proxies"), proxyLimit === null ? text("proxies.any") : formatNumber(proxyLimit)],
  ];
  return (
    <>
      <div class="stack tight">
        {rows.map(
          ([label, value]) =>
            value && (
              <p key={label}>
                <span class="quiet">{label}: </span>
                <bdi>{value}</bdi>
              </p>
            ),
        )}
        <p>
          {quorumSentence(quorum ?? effectiveRules(null, facts.settings).quorum, scale)}{" "}
          {text(paper ? "paper.yes" : "paper.no")} {meeting.origin?.proxies && text("copy.proxies.yes")}
        </p>
      </div>
      {message && (
        <p class="covering-text" dir="auto">
          {message}
        </p>
      )}
      <ol class="roll">
        {meeting.items.map((item, i) => {
          const values = itemValuesOf(stored[i] as ItemRequest, facts);
          const kind = kindOf(values, facts.settings);
          const marks = [
            kind && text(`kind.${kind}`),
            kind === "election" && `${writeText("seats")}: ${values.seats}`,
            ...itemLabels({ ...values, excluded: [] }, facts),
            item.excluded.length > 0 && `${text("excluded")}: ${names(item.excluded)}`,
          ];
          return (
            <li key={item.id}>
              <div>
                <strong>{text("numbered", { number: item.number ?? String(i + 1), title: item.text.title })}</strong>
                <p class="quiet small">{marks.filter(Boolean).join(" · ")}</p>
                <ItemPreview item={item} />
              </div>
            </li>
          );
        })}
      </ol>
    </>
  );
}
