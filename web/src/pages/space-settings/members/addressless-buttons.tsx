// Buttons and dialogs that add and edit a member who has no e-mail address of their own.
import type { ComponentChildren } from "preact";
import { api } from "../../../api/client";
import { evictResponse, useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { useIdempotencyKey } from "../../../api/use-idempotency-key";
import { EmailField, Field } from "../../../components/form/field";
import type { FormValues } from "../../../components/form/form";
import { FormButton } from "../../../components/form/form-button";
import { WeightField } from "../../../components/form/weight-field";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { toast } from "../../../components/overlay/toast";
import { language } from "../../../i18n/language";
import { messages } from "../../../i18n/messages";
import { requireWeight } from "../../../i18n/weight-input";
import { DetailFields, StoredDetailFields, saveDetails } from "./member-details";

const text = messages<typeof import("../../../i18n/manage-members.en.json")>("manage-members");
const DETAILS = "/api/v1/spaces/{idOrSlug}/addressless-members/{userId}";

export function AddAddresslessButton({ space, onAdded }: { space: Schemas["Space"]; onAdded(): void }) {
  const keyOf = useIdempotencyKey();
  const add = async (values: FormValues) => {
    const { name = "", sharedAddress, weight = "" } = values;
    const body = {
      name,
      weight: requireWeight("weight", weight, space),
      locale: language(),
      ...(sharedAddress && { sharedAddress }),
    };
    const path = { idOrSlug: space.slug };
    const { data } = await api.post("/api/v1/spaces/{idOrSlug}/addressless-members", { path, body, key: keyOf(body) });
    await saveDetails({ ...path, personId: data.userId }, values);
    // Reset the idempotency key, so that the same input adds another person next time.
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
      <DetailFields />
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
  const details = { idOrSlug: space.slug, personId: member.userId };
  const save = async (values: FormValues) => {
    const { name, email, emailBefore, weight: typed = "" } = values;
    if (name === undefined) {
      return;
    }
    const weight = requireWeight("weight", typed, space);
    const isNew = email && email !== emailBefore;
    // Keeps the old e-mail address for now. A new one is saved after the name, so that its invitation has the new name.
    const sharedAddress = email ? emailBefore || values["sharedBefore"] : values["sharedAddress"];
    await api.put(DETAILS, { path, body: { name, ...(sharedAddress && { sharedAddress }) } });
    if (isNew) {
      await api.put("/api/v1/spaces/{idOrSlug}/addressless-members/{userId}/address", { path, body: { email } });
    }
    evictResponse(DETAILS, { path });
    await saveDetails(details, values);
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
      <StoredDetailFields path={details} />
    </FormButton>
  );
}

function StoredFields({ member: { userId, weight }, space }: Omit<EditProps, "onChanged">) {
  const details = useGet(DETAILS, { path: { idOrSlug: space.slug, userId } });
  return (
    <Await of={details} fallback={<Skeleton rows={1} lines={3} />}>
      {({ name, sharedAddress, ownAddress }) => {
        const [own, shared] = ownAddress ? [sharedAddress ?? "", ""] : ["", sharedAddress ?? ""];
        return (
          <>
            <input type="hidden" name="emailBefore" value={own} />
            <input type="hidden" name="sharedBefore" value={shared} />
            <Fields name={name} sharedAddress={shared} weight={weight} space={space}>
              <EmailField name="email" label={text("own")} hint={text("own.hint")} defaultValue={own} />
            </Fields>
          </>
        );
      }}
    </Await>
  );
}

interface FieldsProps {
  name: string;
  sharedAddress?: string;
  weight: string;
  space: Schemas["Space"];
  children?: ComponentChildren;
}

function Fields({ name, sharedAddress, weight, space, children }: FieldsProps) {
  return (
    <>
      <Field name="name" label={text("name")} defaultValue={name} autocomplete="off" maxLength={100} required />
      <WeightField name="weight" label={text("weight.label")} weight={weight} scale={space} />
      {children}
      <EmailField
        name="sharedAddress"
        label={text("shared")}
        hint={text("shared.hint")}
        defaultValue={sharedAddress ?? ""}
      />
    </>
  );
}
