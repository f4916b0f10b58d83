// Buttons and dialogs that add and correct a member without an address of their own.
import { api } from "../../../api/client";
import { forget, useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { useIdempotencyKey } from "../../../api/use-idempotency-key";
import { Field } from "../../../components/form/field";
import type { FormValues } from "../../../components/form/form";
import { FormButton } from "../../../components/form/form-button";
import { WeightField } from "../../../components/form/weight-field";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { toast } from "../../../components/overlay/toast";
import { language } from "../../../i18n/language";
import { messages } from "../../../i18n/messages";
import { requireWeight } from "../../../i18n/weight-input";

const text = messages<typeof import("../../../i18n/manage-members.en.json")>("manage-members");
const DETAILS = "/api/v1/spaces/{idOrSlug}/addressless-members/{userId}";

export function AddAddresslessButton({ space, onAdded }: { space: Schemas["Space"]; onAdded(): void }) {
  const keyOf = useIdempotencyKey();
  const add = async ({ name = "", sharedAddress, weight = "" }: FormValues) => {
    const body = {
      name,
      weight: requireWeight("weight", weight, space),
      locale: language(),
      ...(sharedAddress && { sharedAddress }),
    };
    const path = { idOrSlug: space.slug };
    await api.post("/api/v1/spaces/{idOrSlug}/addressless-members", { path, body, key: keyOf(body) });
    // The same input is another person from now on.
    keyOf(null);
    toast(text("done.admitted", { name }));
    onAdded();
  };
  return (
    <FormButton
      label={text("add")}
      title={text("add")}
      action={text("add.action")}
      draft={`add/${space.id}`}
      onSubmit={add}
    >
      <Fields name="" weight={`1${"0".repeat(space.weightDecimals)}`} space={space} />
    </FormButton>
  );
}

interface EditProps {
  member: Schemas["Member"];
  space: Schemas["Space"];
  onChanged(member: Schemas["Member"]): void;
}

export function EditAddresslessButton({ member, space, onChanged }: EditProps) {
  const path = { idOrSlug: space.slug, userId: member.userId };
  const save = async ({ name, sharedAddress, weight: typed = "" }: FormValues) => {
    if (name === undefined) {
      return;
    }
    const weight = requireWeight("weight", typed, space);
    await api.put(DETAILS, { path, body: { name, ...(sharedAddress && { sharedAddress }) } });
    forget(DETAILS, { path });
    if (weight !== member.weight) {
      await api.put("/api/v1/spaces/{idOrSlug}/members/{userId}", { path, body: { weight } });
    }
    onChanged({ ...member, displayName: name, weight });
  };
  const name = member.displayName;
  return (
    <FormButton
      label={text("change")}
      ariaLabel={text("change.of", { name })}
      title={name}
      action={text("save")}
      onSubmit={save}
    >
      <StoredFields member={member} space={space} />
    </FormButton>
  );
}

function StoredFields({ member: { userId, weight }, space }: Omit<EditProps, "onChanged">) {
  const details = useGet(DETAILS, { path: { idOrSlug: space.slug, userId } });
  return (
    <Await of={details} fallback={<Skeleton rows={1} lines={3} />}>
      {(stored) => <Fields {...stored} weight={weight} space={space} />}
    </Await>
  );
}

type FieldsProps = Schemas["AddresslessDetails"] & { weight: string; space: Schemas["Space"] };

function Fields({ name, sharedAddress, weight, space }: FieldsProps) {
  return (
    <>
      <Field name="name" label={text("name")} defaultValue={name} autocomplete="off" maxLength={100} required />
      <WeightField name="weight" label={text("weight.label")} weight={weight} scale={space} />
      <Field
        name="sharedAddress"
        label={text("shared")}
        hint={text("shared.hint")}
        defaultValue={sharedAddress ?? ""}
        type="email"
        autocomplete="off"
        dir="ltr"
      />
    </>
  );
}
