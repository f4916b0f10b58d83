import type { Schemas } from "../../../api/types";
import { PersonName } from "../../../connected/person";
import { formatTime } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";
import { formatWeight } from "../../../i18n/weights";
import { roleText } from "../../../rules/role-names";
import type { Role } from "../../../rules/roles";
import { spaceSentences } from "../../../rules/space-sentences";
import { ProposalLink } from "./proposal-link";

const text = messages<typeof import("../../../i18n/space-log.en.json")>("space-log");
const rulesText = messages<typeof import("../../../i18n/rules.en.json")>("rules");

const WITHOUT_VALUES = ["INVITATION", "ADDRESSLESS", "LETTER_CODE"];

type Step =
  | "ADDED"
  | "FROM_INVITATION"
  | "RENAMED"
  | "READDRESSED"
  | "ERASED"
  | "INVITED"
  | "TAKEN_OVER"
  | "MOVED"
  | "PRINTED"
  | "REPRINTED";

interface Props {
  of: Schemas["ChangeEntry"];
  space: Schemas["Space"];
}

/** One entry of a space's change log: who made the change and when, and the values before and after. */
export function ChangeCard({ of, space }: Props) {
  const { kind, changedBy, proposalId, userId, changedAt } = of;
  const [before, after] = [describe(of, space, "before"), describe(of, space, "after")];
  return (
    <div class="card">
      <p>
        {text.with(sentenceOf(of), {
          actor: changedBy ? <PersonName id={changedBy} /> : text("a-vote"),
          person: userId && <PersonName id={userId} />,
        })}
      </p>
      {!WITHOUT_VALUES.includes(kind) && (
        <dl class="before-after">
          <Values label={text("before")} lines={before.filter((line) => !after.includes(line))} />
          <Values label={text("after")} lines={after.filter((line) => !before.includes(line))} />
        </dl>
      )}
      <div class="facts">
        <time dateTime={changedAt}>{formatTime(new Date(changedAt))}</time>
        {proposalId && <ProposalLink id={proposalId} />}
        {kind === "RULES" && <a href={`/s/${space.slug}/rules?version=${of.after}`}>{text("to-rules")}</a>}
      </div>
    </div>
  );
}

function sentenceOf({ kind, after }: Schemas["ChangeEntry"]) {
  if (kind === "ADDRESSLESS" || kind === "LETTER_CODE") {
    return `step.${after as Step}` as const;
  }
  return kind === "WEIGHT" || kind === "ROLE" || kind === "INVITATION" ? (`changed.${kind}` as const) : "changed.RULES";
}

function Values({ label, lines }: { label: string; lines: readonly string[] }) {
  return lines.length === 0 ? null : (
    <div>
      <dt>{label}</dt>
      {lines.map((line) => (
        <dd key={line}>{line}</dd>
      ))}
    </div>
  );
}

/** One side of a change in words. For rules, these are all their sentences. */
function describe(entry: Schemas["ChangeEntry"], space: Schemas["Space"], side: "before" | "after"): string[] {
  const value = entry[side];
  if (value === null) {
    return [text("no-member")];
  }
  switch (entry.kind) {
    case "WEIGHT":
      return [formatWeight(value, entry)];
    case "ROLE":
      return [roleText(value as Role)];
    case "VISIBILITY":
      return [rulesText(`visibility.${value as Schemas["Space"]["visibility"]}`)];
    case "JOINING":
      return [rulesText(`joining.${value as Schemas["Space"]["joining"]}`)];
    default:
      return entry.rules ? Object.values(spaceSentences({ ...space, ...entry }, entry.rules[side])).flat() : [];
  }
}
