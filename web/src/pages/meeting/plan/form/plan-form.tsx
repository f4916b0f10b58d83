import "../../../chunks/plan";
import { useState } from "preact/hooks";
import { account } from "../../../../api/account/session";
import { api } from "../../../../api/client";
import { useGet } from "../../../../api/queries";
import { useIdempotencyKey } from "../../../../api/use-idempotency-key";
import { Button } from "../../../../components/form/button";
import { useDraft } from "../../../../components/form/drafts";
import { TextArea } from "../../../../components/form/field";
import { Form } from "../../../../components/form/form";
import { ignoreEnter } from "../../../../components/form/ignore-enter";
import { lazy } from "../../../../components/loading/lazy";
import { confirm } from "../../../../components/overlay/dialog";
import { toast } from "../../../../components/overlay/toast";
import { messages } from "../../../../i18n/messages";
import { throwIfInvalid } from "../../../write/validation";
import { isSameJson } from "../../agenda/edited-fields";
import { rethrowWithFormFields } from "../../agenda/item-values";
import { useSpaceFacts, WithSpaceFacts } from "../../agenda/with-space-facts";
import type { Meeting } from "../../core/types";
import type { LiveMeeting } from "../../core/use-meeting";
import type { MemberRegister } from "../../register/use-register";
import { WithRegister } from "../../register/with-register";
import { explainRefusal, planFormField } from "../plan-errors";
import { announceCorrection, CorrectionConsequences, savePlan } from "../save-plan";
import { type Plan, storedPlan } from "../stored-plan";
import { draftKey } from "./draft-key";
import { changesNotice, planChangesOf } from "./plan-changes";
import { PlanFields } from "./plan-fields";
import { allowsPaper, emptyPlan, planRequest, planValuesOf, restoredPlan } from "./plan-values";
import { validateCorrection, validatePlan } from "./validate-plan";

const text = messages<typeof import("../../../../i18n/meeting-plan.en.json")>("meeting-plan");

const ChangeList = lazy(() => import("./change-list"), [], null, "at-once");

interface Props {
  spaceId: string;
  /** The meeting to edit. Missing for a new one. */
  live?: LiveMeeting;
  /** Called when the input is saved or discarded. */
  onDone(meeting: Meeting): unknown;
}

/** The form that creates a meeting, edits its draft, or corrects it. Unsaved input is kept in the browser. */
export default function PlanForm(props: Props) {
  const { spaceId, live } = props;
  return (
    <WithSpaceFacts spaceId={spaceId}>
      {() =>
        live ? (
          <WithRegister live={live}>{(register) => <LoadedForm {...props} register={register} />}</WithRegister>
        ) : (
          <LoadedForm {...props} />
        )
      }
    </WithSpaceFacts>
  );
}

function LoadedForm({ spaceId, live, register, onDone }: Props & { register?: MemberRegister }) {
  const facts = useSpaceFacts();
  const keyOf = useIdempotencyKey();
  const meeting = live?.meeting;
  const sent = meeting?.state === "DRAFT" ? undefined : meeting;
  const [initial] = useState(() =>
    meeting ? planValuesOf(storedPlan(meeting, facts), facts) : emptyPlan(account.value?.id ?? "", facts),
  );
  const [kept, setValues, clear] = useDraft(draftKey(meeting, spaceId), initial);
  const typed = restoredPlan(initial, kept, facts);
  const hasAddressless = useHasAddressless(spaceId, typed.form === "ONLINE" && typed.paper === null && !meeting);
  const values = hasAddressless ? { ...typed, paper: allowsPaper(typed, true) } : typed;

  const save = (plan: Plan) =>
    live
      ? savePlan(live, plan, values.reason)
      : api.post("/api/v1/meetings", { body: { ...plan, spaceId }, key: keyOf(plan) }).then(({ data }) => data);
  /** Asks before it sends a correction, and before it replaces what another officer has saved. */
  const confirmChanges = (after: Plan, before: Plan, { scale }: LiveMeeting) => {
    const isOutdated = !isSameJson(values.stored, before);
    const body = (
      <>
        {isOutdated && <p role="alert">{text("changes.meanwhile")}</p>}
        <ChangeList {...{ before: sent ? before : withIdsOf(values.stored, before), after, facts, scale, register }} />
        {sent && changesNotice(planChangesOf(before, after)) && (
          <CorrectionConsequences
            meeting={sent}
            register={register}
            newStart={after.startsAt === before.startsAt ? null : after.startsAt}
          />
        )}
      </>
    );
    return (
      (!sent && !isOutdated) ||
      confirm({ title: text("changes"), body, action: text(sent ? "correct.send" : "changes.replace") })
    );
  };
  const submit = async () => {
    throwIfInvalid([...validatePlan(values), ...(sent ? validateCorrection(values, sent) : [])]);
    const plan = planRequest(values, facts);
    if (live && values.stored && isSameJson(plan, values.stored)) {
      if (sent) {
        toast(text("changes.none"));
      }
      return leave(live.meeting);
    }
    const before = meeting && storedPlan(meeting, facts);
    if (!live || !before || (await confirmChanges(plan, before, live))) {
      const saved = await save(plan).catch(rethrowWithFormFields(planFormField));
      await leave(saved);
      if (sent && before) {
        await announceCorrection(saved, changesNotice(planChangesOf(before, plan)) ? register : undefined);
      }
    }
  };
  const leave = (saved: Meeting) => {
    clear();
    return onDone(saved);
  };
  const cancel = meeting && <Button label={text("discard-changes")} onClick={() => leave(meeting)} />;
  const change = (changed: Partial<typeof values>) => setValues({ ...typed, ...changed });
  return (
    <div class="draft officers" onKeyDownCapture={ignoreEnter}>
      <Form action={text("next")} onSubmit={submit} secondaryAction={cancel} errorText={explainRefusal(meeting)}>
        {meeting?.origin && !sent && (
          <p class="quiet">{text(meeting.origin.kind === "COPY" ? "copy.check" : "second.check")}</p>
        )}
        <PlanFields {...{ values, sent, register, change }} />
        {sent && (
          <TextArea
            name="reason"
            label={text("reason")}
            rows={2}
            maxLength={5000}
            value={values.reason}
            onInput={({ currentTarget }) => change({ reason: currentTarget.value })}
          />
        )}
      </Form>
    </div>
  );
}

/** A draft's items get new ids at each save, so they are compared by their titles. */
function withIdsOf(read: Plan | null, plan: Plan): Plan {
  const items = plan.items.map((item) => ({
    ...item,
    id: read?.items.find(({ title }) => title === item.title)?.id ?? "",
  }));
  return { ...plan, items };
}

/** Whether one of the first 100 members has no mail address. The draft's review checks all members. */
function useHasAddressless(spaceId: string, isNeeded: boolean): boolean {
  const members = useGet(isNeeded ? "/api/v1/spaces/{idOrSlug}/members" : null, {
    path: { idOrSlug: spaceId },
    query: { limit: 100 },
  });
  return isNeeded && !!members.data?.items.some(({ addressless }) => addressless);
}
