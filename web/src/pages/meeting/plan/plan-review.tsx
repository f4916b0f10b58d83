import "../../chunks/register";
import { api } from "../../../api/client";
import { forget, useGet } from "../../../api/queries";
import { useIdempotencyKey } from "../../../api/use-idempotency-key";
import { ActionButton } from "../../../components/form/action-button";
import { confirm } from "../../../components/overlay/dialog";
import { toast } from "../../../components/overlay/toast";
import { Disclosure } from "../../../components/page/disclosure";
import { Notice } from "../../../components/page/notice";
import type { DisplayError } from "../../../i18n/errors";
import { messages } from "../../../i18n/messages";
import { navigate } from "../../../shell/router";
import { effectiveRules } from "../../write/draft-rules";
import { cannotOpen } from "../../write/publish/publish-blockers";
import type { SpaceFacts } from "../agenda/item-values";
import { WithSpaceFacts } from "../agenda/with-space-facts";
import type { LiveMeeting } from "../core/use-meeting";
import { causeOf, indexIn } from "../register/officer-input";
import { ShortList } from "../register/short-list";
import { type OfficerProps, WithRegister } from "../register/with-register";
import { PlanSummary } from "./plan-summary";
import { daysOfNotice, NOTICE_DAYS, promisesLateProxies } from "./plan-values";

const text = messages<typeof import("../../../i18n/meeting-plan.en.json")>("meeting-plan");
const writeText = messages<typeof import("../../../i18n/write.en.json")>("write");

interface Props {
  live: LiveMeeting;
  onEdit(): void;
}

/** Shows a draft and who gets a mail or a letter, and sends the notice. */
export default function PlanReview({ live, onEdit }: Props) {
  return (
    <WithSpaceFacts spaceId={live.meeting.spaceId}>
      {(facts) => (
        <WithRegister live={live}>{(register) => <Review {...{ live, register, facts, onEdit }} />}</WithRegister>
      )}
    </WithSpaceFacts>
  );
}

function Review({ live, register, facts, onEdit }: Props & OfficerProps & { facts: SpaceFacts }) {
  const { meeting, etag } = live;
  const { id } = meeting;
  const keyOf = useIdempotencyKey();
  const letters = register.people.filter(({ byMail }) => !byMail);
  const send = async () => {
    try {
      await api.post("/api/v1/meetings/{id}/notice", { path: { id }, ifMatch: etag, key: keyOf(etag) });
    } catch (problem) {
      live.reload();
      throw problem;
    }
    forget("/api/v1/meetings/{id}", { path: { id }, query: {} });
    toast(text("sent"));
    await navigate(letters.length > 0 ? `/m/${id}/letters` : `/m/${id}`, { replace: true });
  };
  const discard = async () => {
    if (await confirm({ title: writeText("discard.title"), action: writeText("discard"), isDangerous: true })) {
      await api.delete("/api/v1/meetings/{id}", { path: { id }, ifMatch: etag });
      await navigate(`/s/${live.space?.slug}/meetings`, { replace: true });
    }
  };
  const explain = (problem: DisplayError) =>
    problem.code === "schedule-passed"
      ? null
      : causeOf(problem, (field) => meeting.items[indexIn("items", field)]?.text.title);
  return (
    <>
      <PlanSummary live={live} register={register} facts={facts} />
      <div>
        <p>
          <strong>{text("by-mail", { number: register.people.length - letters.length })}</strong>
        </p>
        {letters.length > 0 && (
          <Disclosure title={text("by-letter", { number: letters.length })}>
            {() => (
              <ShortList of={letters}>
                {(one) => (
                  <li key={one.id}>
                    <bdi>{one.name}</bdi>
                  </li>
                )}
              </ShortList>
            )}
          </Disclosure>
        )}
      </div>
      <Warnings live={live} facts={facts} hasLetters={letters.length > 0} />
      <p class="quiet small">{text("final")}</p>
      <div class="row">
        <ActionButton kind="primary" onPress={send} errorText={explain}>
          {text("send")}
        </ActionButton>
        <button type="button" class="button" onClick={onEdit}>
          {text("change")}
        </button>
        <ActionButton kind="danger" onPress={discard}>
          {writeText("discard")}
        </ActionButton>
      </div>
    </>
  );
}

/** One notice with all that cannot be mended after sending. */
function Warnings({
  live: { meeting },
  facts,
  hasLetters,
}: {
  live: LiveMeeting;
  facts: SpaceFacts;
  hasLetters: boolean;
}) {
  const { spaceId, details, items } = meeting;
  const secrets = items.flatMap(({ voting }) =>
    voting?.rules?.secret ? effectiveRules(voting.rules, facts.settings) : [],
  );
  const trustees = useGet(secrets.length > 0 ? "/api/v1/spaces/{spaceId}/trustees" : null, { path: { spaceId } }).data;
  const warnings = [
    daysOfNotice(details) < NOTICE_DAYS && text("short-notice", { days: NOTICE_DAYS }),
    promisesLateProxies(details) && text("proxies.start"),
    hasLetters && !details.paper && text("letters-without-paper"),
    trustees && cannotOpen(trustees) && writeText("not.trustees"),
    facts.size?.weightsDiffer && secrets.some((rules) => !rules.oneMemberOneVote) && writeText("secret.weights"),
  ].filter(Boolean);
  return warnings.length === 0 ? null : (
    <Notice>
      {warnings.map((warning) => (
        <p key={warning}>{warning}</p>
      ))}
    </Notice>
  );
}
