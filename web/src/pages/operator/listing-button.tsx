import { api } from "../../api/client";
import type { Schemas } from "../../api/types";
import { ChoiceGroup } from "../../components/form/field";
import type { FormValues } from "../../components/form/form";
import { FormButton } from "../../components/form/form-button";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/operator.en.json")>("operator");
const PLACEMENTS = ["BY_SIZE", "FEATURED", "ORGANISATION"] as const;

/** Lets an operator place a space on the start page, and mark it as the official one of its token. */
export function ListingButton({ space, onSaved }: { space: Schemas["PlatformSpace"]; onSaved(): void }) {
  const title = text("listing.of", { name: space.name });
  const save = async ({ placement, official }: FormValues) => {
    const body = { placement: placement as Schemas["Placement"], official: official === "true" };
    await api.put("/api/v1/operator/spaces/{spaceId}/listing", { path: { spaceId: space.id }, body });
    onSaved();
  };
  return (
    <FormButton label={text("listing")} ariaLabel={title} title={title} action={text("save")} onSubmit={save}>
      <p class="quiet">
        <bdi dir="ltr">/s/{space.slug}</bdi> · {text("listing.delay")}
      </p>
      <ChoiceGroup
        name="placement"
        label={text("placement")}
        value={[space.placement]}
        options={PLACEMENTS.map((value) => ({ value, label: text(value) }))}
      />
      {space.visibility !== "PUBLIC" && <p class="hint">{text("listing.not-public")}</p>}
      {space.token && (
        <label class="choice">
          <input type="checkbox" name="official" value="true" defaultChecked={space.official} />
          <span>
            {text("official.true")}
            <span class="hint" dir="ltr">
              {space.token.contract}
            </span>
          </span>
        </label>
      )}
    </FormButton>
  );
}
