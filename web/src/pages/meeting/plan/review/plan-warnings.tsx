import { useGet } from "../../../../api/queries";
import { ActionButton } from "../../../../components/form/action-button";
import { Button, ButtonLink } from "../../../../components/form/button";
import { Notice } from "../../../../components/page/notice";
import { messages } from "../../../../i18n/messages";
import { effectiveRules } from "../../../write/draft-rules";
import { revealsBallots } from "../../../write/publish/electorate-rules";
import { hasTooFewTrustees } from "../../../write/publish/publish-blockers";
import type { ItemRequest } from "../../agenda/item-values";
import { useSpaceFacts } from "../../agenda/with-space-facts";
import type { LiveMeeting } from "../../core/use-meeting";
import { explainRefusal } from "../plan-errors";
import { daysOfNotice, hasTwoOfficers, NOTICE_DAYS, promisesLateProxies } from "../plan-facts";
import { savePlan } from "../save-plan";
import { NO_QUORUM, type Plan, storedPlan } from "../stored-plan";

const text = messages<typeof import("../../../../i18n/meeting-plan.en.json")>("meeting-plan");
const writeText = messages<typeof import("../../../../i18n/write.en.json")>("write");

interface Props {
  live: LiveMeeting;
  hasLetters: boolean;
  onEdit(): void;
}

/** One notice that lists the problems to fix before sending, each with a button that fixes it. */
export function PlanWarnings({ live, hasLetters, onEdit }: Props) {
  const facts = useSpaceFacts();
  const { meeting, space } = live;
  const { spaceId, details, officers, origin } = meeting;
  const plan = storedPlan(meeting, facts);
  const rulesOf = ({ rules = null }: ItemRequest) => effectiveRules(rules, facts.settings);
  const reveals = (item: ItemRequest) => !item.heading && revealsBallots(rulesOf(item), facts.size);
  const hasSecrets = plan.items.some(({ rules }) => rules?.secret);
  const trustees = useGet(hasSecrets ? "/api/v1/spaces/{spaceId}/trustees" : null, { path: { spaceId } }).data;
  const quorum = details.quorum ?? effectiveRules(null, facts.settings).quorum ?? NO_QUORUM;

  const fixButton = (label: string, changed: Partial<Plan>) => (
    <ActionButton
      kind="small"
      onPress={() => savePlan(live, { ...plan, ...changed })}
      errorText={explainRefusal(meeting)}
    >
      {label}
    </ActionButton>
  );
  const edit = (label: string) => <Button kind="small" label={label} onClick={onEdit} />;
  const byHeads = plan.items.map((item) =>
    reveals(item) ? { ...item, rules: { ...item.rules, oneMemberOneVote: true } } : item,
  );
  const toTrustees = (
    <ButtonLink kind="small" label={writeText("not.trustees.name")} href={`/s/${space?.slug}/settings/trustees`} />
  );
  const warnings = [
    plan.items.some(reveals) && {
      warning: writeText("secret.weights"),
      remedy: fixButton(writeText("voters.one-vote"), { items: byHeads }),
    },
    trustees && hasTooFewTrustees(trustees) && { warning: writeText("not.trustees"), remedy: toTrustees },
    origin?.kind === "SECOND_MEETING" &&
      quorum.amount !== "0" && {
        warning: text("second.quorum"),
        remedy: fixButton(text("second.no-quorum"), { quorum: NO_QUORUM }),
      },
    daysOfNotice(details) < NOTICE_DAYS && {
      warning: text("short-notice", { days: NOTICE_DAYS }),
      remedy: edit(text("remedy.date")),
    },
    promisesLateProxies(details) && { warning: text("proxies.start"), remedy: edit(text("remedy.start")) },
    hasLetters &&
      !details.paper && {
        warning: text("letters-without-paper"),
        remedy: hasTwoOfficers(officers)
          ? fixButton(text("remedy.paper"), { paper: true })
          : edit(text("remedy.teller")),
      },
  ].flatMap((one) => one || []);
  return warnings.length === 0 ? null : (
    <Notice>
      {warnings.map(({ warning, remedy }) => (
        <p key={warning} class="row">
          <span>{warning}</span>
          {remedy}
        </p>
      ))}
    </Notice>
  );
}
