// The buttons that postpone a meeting, extend a postal vote, or cancel a meeting.

import { useState } from "preact/hooks";
import { api } from "../../../../api/client";
import { Field, TextArea } from "../../../../components/form/field";
import type { FormValues } from "../../../../components/form/form";
import { FormButton } from "../../../../components/form/form-button";
import { messages } from "../../../../i18n/messages";
import { toZonedInput } from "../../../write/time/time-zone";
import { errorIf, throwIfInvalid } from "../../../write/validation";
import { rethrowWithFormFields } from "../../agenda/item-values";
import { useSpaceFacts } from "../../agenda/with-space-facts";
import { serverNow } from "../../core/clock";
import type { LiveMeeting } from "../../core/use-meeting";
import { reloadAndRethrow, requireTime } from "../../register/officer-input";
import { useRegister } from "../../register/use-register";
import { useSpaceZone } from "../../register/use-space-zone";
import { explainRefusal } from "../plan-errors";
import { hasPlace } from "../plan-facts";
import { announceCorrection, CorrectionConsequences, savePlan } from "../save-plan";
import { postponed, storedPlan } from "../stored-plan";

const text = messages<typeof import("../../../../i18n/meeting-plan.en.json")>("meeting-plan");
const meetingText = messages<typeof import("../../../../i18n/meeting.en.json")>("meeting");
const writeText = messages<typeof import("../../../../i18n/write.en.json")>("write");

interface Props {
  live: LiveMeeting;
}

const DATETIME_FIELD_PROPS = { type: "datetime-local", dir: "ltr", required: true } as const;

export function PostponeButton({ live }: Props) {
  const { meeting } = live;
  const facts = useSpaceFacts();
  const register = useRegister(live).data ?? undefined;
  const { zone, hint } = useSpaceZone(live);
  const start = toZonedInput(new Date(meeting.details.startsAt), zone);
  const [newStart, setNewStart] = useState<string | null>(null);
  const oldPlace = meeting.details.place?.replace(/\s*\n\s*/g, ", ") ?? "";
  const postpone = async ({ startsAt = "", place = oldPlace, reason = "" }: FormValues) => {
    const at = requireTime("startsAt", startsAt, zone);
    throwIfInvalid([
      errorIf(startsAt === start, "startsAt", text("flaw.same-start")) ??
        errorIf(Date.parse(at) < serverNow(), "startsAt", writeText("rule.future")),
    ]);
    const plan = { ...postponed(storedPlan(meeting, facts), at), ...(place !== oldPlace && { place }) };
    const saved = await savePlan(live, plan, reason).catch(
      rethrowWithFormFields((field) => field.replace("endsAt", "startsAt")),
    );
    await announceCorrection(saved, register);
  };
  return (
    <FormButton
      label={text("postpone")}
      title={text("postpone")}
      kind=""
      onSubmit={postpone}
      errorText={explainRefusal(meeting)}
    >
      <Field
        name="startsAt"
        label={text("postpone.start")}
        hint={hint}
        defaultValue={start}
        onInput={({ currentTarget }) => setNewStart(currentTarget.value)}
        {...DATETIME_FIELD_PROPS}
      />
      {hasPlace(meeting.details.form) && (
        <Field name="place" label={text("place")} defaultValue={oldPlace} maxLength={500} required />
      )}
      <TextArea name="reason" label={text("reason")} rows={2} maxLength={5000} />
      <CorrectionConsequences meeting={meeting} register={register} newStart={newStart} />
    </FormButton>
  );
}

export function ExtendButton({ live }: Props) {
  const { id, details } = live.meeting;
  const { zone, hint } = useSpaceZone(live);
  const extend = async ({ endsAt = "" }: FormValues) => {
    const body = { endsAt: requireTime("endsAt", endsAt, zone) };
    live.applyFloor((await api.post("/api/v1/meetings/{id}/floor/extension", { path: { id }, body })).data);
  };
  return (
    <FormButton label={meetingText("extend")} title={meetingText("extend")} kind="" onSubmit={extend}>
      <Field
        name="endsAt"
        label={meetingText("extend.end")}
        hint={hint}
        defaultValue={toZonedInput(new Date(details.endsAt), zone)}
        {...DATETIME_FIELD_PROPS}
      />
    </FormButton>
  );
}

export function CallOffButton({ live }: Props) {
  const { id, details } = live.meeting;
  const callOff = async ({ reason = "" }: FormValues) =>
    live.apply(
      (await api.post("/api/v1/meetings/{id}/cancel", { path: { id }, body: { reason } }).catch(reloadAndRethrow(live)))
        .data,
    );
  return (
    <FormButton
      label={text("call-off")}
      title={text("call-off")}
      kind="danger"
      isDangerous
      draft={`call-off/${id}`}
      onSubmit={callOff}
      errorText={explainRefusal(live.meeting)}
    >
      <p>{text(details.form === "POSTAL" ? "call-off.ask.postal" : "call-off.ask")}</p>
      <TextArea name="reason" label={text("call-off.reason")} required />
    </FormButton>
  );
}
