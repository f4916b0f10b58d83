import "../../../chunks/plan";
import "../../../chunks/subject";
import type { ComponentChildren } from "preact";
import { formatTime } from "../../../../i18n/dates";
import { messages } from "../../../../i18n/messages";
import { formatNumber } from "../../../../i18n/numbers";
import type { WeightScale } from "../../../../i18n/weights";
import { quorumSentence, votingSentences } from "../../../../rules/voting-sentences";
import { zoneOf } from "../../../write/draft/draft-values";
import { effectiveRules } from "../../../write/draft-rules";
import { isSameJson } from "../../agenda/edited-fields";
import type { ItemRequest, SpaceFacts } from "../../agenda/item-values";
import { WordingDiff } from "../../core/subject/wording-diff";
import type { MemberRegister } from "../../register/use-register";
import type { Plan } from "../stored-plan";
import { type Detail, planChangesOf } from "./plan-changes";

const text = messages<typeof import("../../../../i18n/meeting-plan.en.json")>("meeting-plan");
const writeText = messages<typeof import("../../../../i18n/write.en.json")>("write");

interface Props {
  before: Plan;
  after: Plan;
  facts: SpaceFacts;
  scale: WeightScale;
  register: MemberRegister | undefined;
}

/** Lists the differences between two versions of a meeting's plan (details and agenda), with old values struck out. */
export default function ChangeList({ before, after, facts, scale, register }: Props) {
  const { details, items, isReordered, hasOtherOfficers } = planChangesOf(before, after);
  const names = (ids: readonly (string | null | undefined)[]) =>
    ids.map((id) => register?.byId.get(id ?? "")?.name ?? "…").join(", ");
  const officersOf = ({ officers }: Plan) =>
    names([officers?.chairId, officers?.secretaryId, ...(officers?.tellerIds ?? [])]);
  const headOf = (item: ItemRequest, plan: Plan) =>
    text("numbered", { number: item.number ?? String(plan.items.indexOf(item) + 1), title: item.title });
  const termsOf = ({ heading, system = "basic", rules, excluded = [] }: ItemRequest) =>
    heading
      ? [text("kind.heading")]
      : [
          ...votingSentences(
            {
              ...effectiveRules({ ...(after.quorum && { quorum: after.quorum }), ...rules }, facts.settings),
              ...OF_ALL_ITEMS,
            },
            system,
            scale,
          ),
          ...(excluded.length > 0 ? [`${text("excluded")}: ${names(excluded)}`] : []),
        ];
  return (
    <ul class="roll plan-changes">
      {details.map((name) => (
        <Change key={name} label={labelOf(name)}>
          <Replaced
            before={[formatDetail(before, name, facts, scale)]}
            after={[formatDetail(after, name, facts, scale)]}
          />
        </Change>
      ))}
      {items.map(({ before: old, after: item }, i) =>
        old && item ? (
          <Change key={i} label={headOf(item, after)}>
            {!isSameJson(old.number, item.number) && (
              <Replaced before={[headOf(old, before)]} after={[headOf(item, after)]} />
            )}
            <WordingDiff before={wordingOf(old)} after={wordingOf(item)} />
            <Replaced before={termsOf(old)} after={termsOf(item)} />
          </Change>
        ) : (
          <Change key={i} label={text(item ? "changes.added" : "changes.removed")}>
            <Replaced before={old ? [headOf(old, before)] : []} after={item ? [headOf(item, after)] : []} />
          </Change>
        ),
      )}
      {isReordered && <Change label={text("changes.order")}>{null}</Change>}
      {hasOtherOfficers && (
        <Change label={text("officers")}>
          <Replaced before={[officersOf(before)]} after={[officersOf(after)]} />
        </Change>
      )}
    </ul>
  );
}

/** The meeting sets these rules for all items, so they are never listed as a change of one item. */
const OF_ALL_ITEMS = {
  visibility: "HIDDEN_UNTIL_CLOSE",
  inviteesEligible: true,
  paper: false,
  ending: {},
  delegation: { depth: "1" },
} as const;

const wordingOf = ({ title, body, choices = [] }: ItemRequest) => ({ title, body: body ?? "", choices });

function labelOf(name: Detail): string {
  switch (name) {
    case "title":
      return writeText("title");
    case "endsAt":
      return writeText("end");
    case "quorum":
      return writeText("field.quorum");
    default:
      return text(name === "startsAt" ? "start" : name === "proxyLimit" ? "proxies" : name);
  }
}

function formatDetail(plan: Plan, name: Detail, { settings }: SpaceFacts, scale: WeightScale): string {
  switch (name) {
    case "form":
      return text(`form.${plan.form}`);
    case "startsAt":
    case "endsAt":
      return plan[name] ? formatTime(new Date(plan[name]), zoneOf(settings)) : "";
    case "quorum":
      return quorumSentence(plan.quorum, scale);
    case "proxyLimit":
      return typeof plan.proxyLimit === "number" ? formatNumber(plan.proxyLimit) : text("proxies.any");
    case "paper":
      return text(plan.paper ? "paper.yes" : "paper.no");
    default:
      return plan[name] ?? "";
  }
}

function Change({ label, children }: { label: string; children: ComponentChildren }) {
  return (
    <li>
      <div>
        <strong dir="auto">{label}</strong>
        {children}
      </div>
    </li>
  );
}

/** Shows removed lines struck out, and added lines marked as inserted. */
function Replaced({ before, after }: { before: string[]; after: string[] }) {
  const only = (lines: string[], others: string[]) => lines.filter((line) => line && !others.includes(line)).join(" ");
  const [old, next] = [only(before, after), only(after, before)];
  return old || next ? (
    <div class="changes" dir="auto">
      {old && <del>{old}</del>} {next && <ins>{next}</ins>}
    </div>
  ) : null;
}
