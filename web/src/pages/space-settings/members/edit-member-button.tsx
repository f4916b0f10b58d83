// A button and dialog that change a member's role, weight, number and postal address.
import { account } from "../../../api/account/session";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { ChoiceGroup } from "../../../components/form/field";
import type { FormValues } from "../../../components/form/form";
import { FormButton } from "../../../components/form/form-button";
import { WeightField } from "../../../components/form/weight-field";
import { confirm } from "../../../components/overlay/dialog";
import { messages } from "../../../i18n/messages";
import { requireWeight } from "../../../i18n/weight-input";
import type { WeightScale } from "../../../i18n/weights";
import { roleText } from "../../../rules/role-names";
import type { Role } from "../../../rules/roles";

import { StoredDetailFields, saveDetails } from "./member-details";

const text = messages<typeof import("../../../i18n/manage-members.en.json")>("manage-members");

interface Props {
  member: Schemas["Member"];
  slug: string;
  /** Null in a token space, where weights come from token balances and cannot be edited. */
  scale: WeightScale | null;
  /** The roles that the user may give. */
  assignable: readonly Role[];
  onChanged(member: Schemas["Member"]): void;
}

export function EditMemberButton({ member, slug, scale, assignable, onChanged }: Props) {
  const { userId, displayName: name, role, weight } = member;
  const details = { idOrSlug: slug, personId: userId };
  const save = async (values: FormValues) => {
    const nextWeight = scale ? requireWeight("weight", values["weight"] ?? "", scale) : weight;
    const changesOwnRole = account.value?.id === userId && values["role"] !== role;
    const ask = { title: text("give-up.title"), body: <p>{text("give-up.what")}</p>, action: text("give-up") };
    if (changesOwnRole && !(await confirm({ ...ask, isDangerous: true }))) {
      return;
    }
    const path = { idOrSlug: slug, userId };
    const next = { role: values["role"] as Role, weight: nextWeight };
    await saveDetails(details, values);
    if (next.role !== role || next.weight !== weight) {
      await api.put("/api/v1/spaces/{idOrSlug}/members/{userId}", { path, body: next });
    }
    onChanged({ ...member, ...next });
  };
  return (
    <FormButton
      label={text("change")}
      ariaLabel={text("change.of", { name })}
      title={name}
      action={text("save")}
      onSubmit={save}
    >
      <ChoiceGroup
        name="role"
        label={text("role")}
        value={[role]}
        options={assignable.map((value) => ({ value, label: roleText(value), hint: roleText(`${value}.hint`) }))}
      />
      {scale && (
        <WeightField
          name="weight"
          label={text("weight.label")}
          hint={text("weight.hint")}
          weight={weight}
          scale={scale}
        />
      )}
      <StoredDetailFields path={details} />
    </FormButton>
  );
}
