// The form fields for a member's or invitee's member number and postal address, and a button that edits only these.
import { api } from "../../../api/client";
import { evictResponse, useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { Field, TextArea } from "../../../components/form/field";
import type { FormValues } from "../../../components/form/form";
import { FormButton } from "../../../components/form/form-button";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/manage-members.en.json")>("manage-members");
const DETAILS = "/api/v1/spaces/{idOrSlug}/register/{personId}";

interface Path {
  idOrSlug: string;
  /** The id of a member or of an invitation. */
  personId: string;
}

/** Sends only the changed fields, so that it does not overwrite another admin's edits to the others. */
export async function saveDetails(path: Path, values: FormValues): Promise<void> {
  const changed = ["number", "postalAddress"].filter(
    (name) => (values[name] ?? "") !== (values[`${name}Before`] ?? ""),
  );
  if (changed.length > 0) {
    await api.patch(DETAILS, { path, body: Object.fromEntries(changed.map((name) => [name, values[name] ?? ""])) });
    evictResponse(DETAILS, { path });
  }
}

export function DetailFields({ number, postalAddress }: Partial<Schemas["MemberDetails"]>) {
  return (
    <>
      <input type="hidden" name="numberBefore" value={number ?? ""} />
      <input type="hidden" name="postalAddressBefore" value={postalAddress ?? ""} />
      <Field name="number" label={text("number")} defaultValue={number ?? ""} autocomplete="off" maxLength={40} />
      <TextArea
        name="postalAddress"
        label={text("postal")}
        hint={text("postal.hint")}
        defaultValue={postalAddress ?? ""}
        rows={3}
        maxLength={300}
      />
    </>
  );
}

export function StoredDetailFields({ path }: { path: Path }) {
  return (
    <Await of={useGet(DETAILS, { path })} fallback={<Skeleton rows={1} lines={2} />}>
      {(stored) => <DetailFields {...stored} />}
    </Await>
  );
}

export default function MemberDetailsButton({ path, name, onSaved }: { path: Path; name: string; onSaved(): void }) {
  return (
    <FormButton
      label={text("details")}
      ariaLabel={text("details.of", { name })}
      title={name}
      action={text("save")}
      onSubmit={(values) => saveDetails(path, values).then(onSaved)}
    >
      <StoredDetailFields path={path} />
    </FormButton>
  );
}
