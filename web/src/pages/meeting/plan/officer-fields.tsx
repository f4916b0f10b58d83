import { api } from "../../../api/client";
import { messages } from "../../../i18n/messages";
import { withDistinctNames } from "../register/people-search";
import { PersonPicker } from "../register/person-picker";
import type { Officers } from "./plan-values";

const text = messages<typeof import("../../../i18n/meeting-plan.en.json")>("meeting-plan");

/** Chooses the chair, the secretary and the tellers among the members who can sign in. */
export function OfficerFields({
  spaceId,
  value,
  onChange,
}: {
  spaceId: string;
  value: Officers;
  onChange(officers: Officers): void;
}) {
  const find = async (q: string) => {
    const { data } = await api.get("/api/v1/spaces/{idOrSlug}/members", {
      path: { idOrSlug: spaceId },
      query: { q, limit: 20 },
    });
    return withDistinctNames(
      data.items.flatMap(({ userId: id, displayName: name, handle, addressless }) =>
        addressless ? [] : { id, name, handle },
      ),
    );
  };
  return (
    <>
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
    </>
  );
}
