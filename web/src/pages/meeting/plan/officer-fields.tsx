import { messages } from "../../../i18n/messages";
import { findMembers } from "../agenda/find-members";
import { PersonPicker } from "../register/person-picker";
import type { Officers } from "./plan-facts";

const text = messages<typeof import("../../../i18n/meeting-plan.en.json")>("meeting-plan");

interface Props {
  spaceId: string;
  value: Officers;
  onChange(officers: Officers): void;
}

/** Chooses the chair, the secretary and the tellers among the members who can sign in. */
export function OfficerFields({ spaceId, value, onChange }: Props) {
  const find = (q: string) => findMembers(spaceId, q, "signing-in");
  return (
    <div class="officer-fields">
      {(["chairId", "secretaryId"] as const).map((office) => (
        <PersonPicker
          key={office}
          name={`officers.${office}`}
          label={text(office)}
          find={find}
          value={value[office] ? [value[office]] : []}
          onChange={([id = ""]) => onChange({ ...value, [office]: id })}
        />
      ))}
      <PersonPicker
        name="officers.tellerIds"
        label={text("tellerIds")}
        find={find}
        multiple
        value={value.tellerIds}
        onChange={(tellerIds) => onChange({ ...value, tellerIds })}
      />
    </div>
  );
}
