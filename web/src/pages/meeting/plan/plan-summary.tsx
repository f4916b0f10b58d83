import type { ComponentChildren } from "preact";
import { Time } from "../../../components/text/time";
import { messages } from "../../../i18n/messages";
import { formatList, formatNumber } from "../../../i18n/numbers";
import { quorumSentence } from "../../../rules/voting-sentences";
import { zoneOf } from "../../write/draft/draft-values";
import { effectiveRules } from "../../write/draft-rules";
import { itemValuesOf, type SpaceFacts } from "../agenda/item-values";
import { SubjectText } from "../core/subject-view";
import type { OfficerProps } from "../register/with-register";

const text = messages<typeof import("../../../i18n/meeting-plan.en.json")>("meeting-plan");
const writeText = messages<typeof import("../../../i18n/write.en.json")>("write");

/** A draft meeting as its notice will fix it. */
export function PlanSummary({ live: { meeting, scale }, register, facts }: OfficerProps & { facts: SpaceFacts }) {
  const { form, startsAt, endsAt, place, joining, proxyLimit, paper, quorum } = meeting.details;
  const { chairId, secretaryId, tellerIds } = meeting.officers;
  const zone = zoneOf(facts.settings);
  const names = (ids: string[]) => formatList(ids.map((id) => register.byId.get(id)?.name ?? "…"));
  const rows: [string, ComponentChildren][] = [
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
          {text(paper ? "paper.yes" : "paper.no")}
        </p>
      </div>
      <ol class="roll">
        {meeting.items.map((item, i) => {
          const { title, kind, secret, ofPresent, seats } = itemValuesOf(item, facts);
          const marks = [
            kind !== "kept" && text(`kind.${kind}`),
            kind === "election" && `${writeText("seats")}: ${seats}`,
            secret && writeText("secret.on"),
            ofPresent && text("of-present"),
          ];
          return (
            <li key={item.id}>
              <div>
                <strong>{text("numbered", { number: i + 1, title })}</strong>
                <p class="quiet small">{marks.filter(Boolean).join(" · ")}</p>
                <SubjectText subject={{ item, amendment: null }} />
              </div>
            </li>
          );
        })}
      </ol>
    </>
  );
}
