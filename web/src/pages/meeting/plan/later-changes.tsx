import "../../chunks/register";
import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import { Field, TextArea } from "../../../components/form/field";
import { Form, type FormValues } from "../../../components/form/form";
import { FormButton } from "../../../components/form/form-button";
import { toast } from "../../../components/overlay/toast";
import { Notice } from "../../../components/page/notice";
import { Time } from "../../../components/text/time";
import { messages } from "../../../i18n/messages";
import { toZonedInput } from "../../write/time/time-zone";
import { throwIfInvalid } from "../../write/validation";
import { rethrowAt } from "../agenda/item-values";
import { serverNow } from "../core/clock";
import type { LiveMeeting } from "../core/use-meeting";
import { requireTime } from "../register/officer-input";
import { useSpaceZone } from "../register/use-space-zone";
import { OfficerFields } from "./officer-fields";
import { type Officers, planField, validateOfficers } from "./plan-values";

const text = messages<typeof import("../../../i18n/meeting-plan.en.json")>("meeting-plan");
const meetingText = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

/** The changes that a sent notice allows: other officers, a later end of a postal vote, and calling it off. */
export default function LaterChanges({ live }: { live: LiveMeeting }) {
  const { meeting, floor, offices } = live;
  const { id, state, details } = meeting;
  const { zone, hint } = useSpaceZone(live);
  const [edited, setEdited] = useState<Officers | null>(null);
  if (state === "FINISHED" || state === "CANCELED") {
    return <Notice>{meetingText(state === "FINISHED" ? "over" : "called-off")}</Notice>;
  }
  if (!offices.isChair && !offices.isAdmin) {
    return <Notice icon="lock">{text("chair-or-admins")}</Notice>;
  }
  const officers = edited ?? meeting.officers;
  const save = async () => {
    throwIfInvalid(validateOfficers(officers));
    live.apply(
      (await api.put("/api/v1/meetings/{id}/officers", { path: { id }, body: officers }).catch(rethrowAt(planField)))
        .data,
    );
    setEdited(null);
    toast(text("officers.saved"));
  };
  const extend = async ({ endsAt = "" }: FormValues) => {
    const body = { endsAt: requireTime("endsAt", endsAt, zone) };
    live.applyFloor((await api.post("/api/v1/meetings/{id}/floor/extension", { path: { id }, body })).data);
  };
  const callOff = async ({ reason = "" }: FormValues) =>
    live.apply((await api.post("/api/v1/meetings/{id}/cancel", { path: { id }, body: { reason } })).data);
  const isPostal = details.form === "POSTAL";
  const canCallOff =
    state === "NOTICED" && (isPostal ? Date.parse(details.endsAt) > serverNow() : floor?.votes.length === 0);
  return (
    <div class="stack officers">
      {isPostal && (
        <div class="row">
          <p>{meetingText.with("until", { time: <Time at={details.endsAt} /> })}</p>
          {offices.isChair && floor?.votes.some(({ phase }) => phase === "ACTIVE") && (
            <FormButton label={meetingText("extend")} title={meetingText("extend")} onSubmit={extend}>
              <Field
                name="endsAt"
                label={meetingText("extend.end")}
                hint={hint}
                type="datetime-local"
                dir="ltr"
                defaultValue={toZonedInput(new Date(details.endsAt), zone)}
                required
              />
            </FormButton>
          )}
        </div>
      )}
      <Form action={text("officers.save")} onSubmit={save}>
        <OfficerFields spaceId={meeting.spaceId} value={officers} onChange={setEdited} />
      </Form>
      {canCallOff && (
        <FormButton
          label={text("call-off")}
          title={text("call-off")}
          kind="danger"
          isDangerous
          draft={`call-off/${id}`}
          onSubmit={callOff}
        >
          <TextArea name="reason" label={text("call-off.reason")} required />
        </FormButton>
      )}
    </div>
  );
}
