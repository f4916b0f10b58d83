// The "more settings" part of the proposal form: start time, labels and voting rules.
import { Checkbox } from "../../components/form/checkbox";
import { Field } from "../../components/form/field";
import { formatZone } from "../../i18n/dates";
import { messages } from "../../i18n/messages";
import { type DraftFieldsProps, zoneOf } from "./draft/draft-values";
import { withChair } from "./draft-rules";
import { VoteSettings, type VoteSettingsProps } from "./vote/vote-settings";

const text = messages<typeof import("../../i18n/write.en.json")>("write");

export function MoreFields(props: DraftFieldsProps & Pick<VoteSettingsProps, "rules" | "size" | "voters" | "scale">) {
  const { values, settings, change, rules, size } = props;
  const fields = (
    <>
      <Field
        name="startsAt"
        label={text("start")}
        hint={formatZone(zoneOf(settings))}
        type="datetime-local"
        dir="ltr"
        value={values.start}
        onInput={({ currentTarget }) => change({ start: currentTarget.value })}
      />
      <Field
        name="labels"
        label={text("labels")}
        value={values.labels}
        onInput={({ currentTarget }) => change({ labels: currentTarget.value })}
      />
    </>
  );
  return (
    <VoteSettings {...props} fields={fields}>
      {!rules.token && (!!size?.inviteesWithWeight || rules.inviteesEligible) && (
        <Checkbox
          name="invitees"
          label={text("voters.invitees")}
          hint={text("voters.invitees.hint")}
          isOn={!!rules.inviteesEligible}
          onChange={(inviteesEligible) => change({ rules: { ...values.rules, inviteesEligible } })}
        />
      )}
      <Checkbox
        name="chairEnds"
        label={text("chair-ends")}
        isOn={!!rules.ending?.chair}
        onChange={(isOn) => change({ rules: withChair(values.rules, isOn, settings) })}
      />
    </VoteSettings>
  );
}
