import { useState } from "preact/hooks";
import { api } from "../../../../api/client";
import { Form } from "../../../../components/form/form";
import { confirm } from "../../../../components/overlay/dialog";
import { toast } from "../../../../components/overlay/toast";
import type { DisplayError } from "../../../../i18n/errors";
import { messages } from "../../../../i18n/messages";
import { throwIfInvalid } from "../../../write/validation";
import { isSameJson } from "../../agenda/edited-fields";
import { rethrowWithFormFields } from "../../agenda/item-values";
import type { LiveMeeting } from "../../core/use-meeting";
import { reloadAndRethrow } from "../../register/officer-input";
import { OfficerFields } from "../officer-fields";
import { explainRefusal, planFormField, validateOfficers } from "../plan-errors";
import type { Officers } from "../plan-facts";

const text = messages<typeof import("../../../../i18n/meeting-plan.en.json")>("meeting-plan");

const CHANGED_MEANWHILE = new Error("The officers were changed meanwhile.");

/** Changes the officers after the notice. On a concurrent change, it shows the new officers and does not save. */
export function OfficersForm({ live }: { live: LiveMeeting }) {
  const { meeting, etag, offices } = live;
  const [edit, setEdit] = useState<{ read: Officers; officers: Officers } | null>(null);
  const { read, officers } = edit ?? { read: meeting.officers, officers: meeting.officers };
  const save = async () => {
    if (!isSameJson(read, meeting.officers)) {
      setEdit(null);
      throw CHANGED_MEANWHILE;
    }
    throwIfInvalid(validateOfficers(officers));
    const stepsDown = !offices.isAdmin && officers.chairId !== read.chairId;
    const ask = { title: text("officers.step-down"), body: text("officers.step-down.hint") };
    if (stepsDown && !(await confirm({ ...ask, action: text("officers.save") }))) {
      return;
    }
    const request = api.put("/api/v1/meetings/{id}/officers", {
      path: { id: meeting.id },
      body: officers,
      ifMatch: etag,
    });
    live.apply((await request.catch(reloadAndRethrow(live)).catch(rethrowWithFormFields(planFormField))).data);
    setEdit(null);
    toast(text("officers.saved"));
  };
  const errorText = (problem: DisplayError) =>
    problem === CHANGED_MEANWHILE ? text("officers.changed") : explainRefusal(meeting)(problem);
  return (
    <section class="stack">
      <h2>{text("officers")}</h2>
      <Form action={text("officers.save")} onSubmit={save} errorText={errorText}>
        <OfficerFields
          spaceId={meeting.spaceId}
          value={officers}
          onChange={(next) => setEdit({ read, officers: next })}
        />
      </Form>
    </section>
  );
}
