// The form fields for who can see and join a space, shared by its creation and its settings.
import { useState } from "preact/hooks";
import type { Schemas } from "../../api/types";
import { ChoiceGroup } from "../../components/form/field";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/access.en.json")>("access");
const VISIBILITIES = ["PUBLIC", "UNLISTED", "PRIVATE"] as const;
const JOININGS = ["OPEN", "REQUEST", "INVITATION"] as const;

interface Props {
  visibility: Schemas["Visibility"];
  joining: Schemas["Joining"];
}

/** The visibility and joining fields. They follow the suggested values until the user picks a visibility. */
export function AccessFields({ visibility: suggested, joining }: Props) {
  const [chosenVisibility, setChosenVisibility] = useState<Schemas["Visibility"] | null>(null);
  const visibility = chosenVisibility ?? suggested;
  return (
    <>
      <ChoiceGroup
        key={suggested}
        name="visibility"
        label={text("visibility")}
        value={[visibility]}
        onChoose={(value) => setChosenVisibility(value as Schemas["Visibility"])}
        options={VISIBILITIES.map((value) => ({ value, label: text(`visibility.${value}`) }))}
      />
      <p class="hint" role="status">
        {text(`seen.${visibility}`)}
      </p>
      {visibility !== "PRIVATE" && (
        // The key resets the choice when the suggestion changes.
        <ChoiceGroup
          key={joining}
          name="joining"
          label={text("joining")}
          value={[joining]}
          options={JOININGS.map((value) => ({ value, label: text(`joining.${value}`) }))}
        />
      )}
    </>
  );
}

/** The field that sets whether new members start with weight 1 or 0. */
export function StartingWeightField({ isZero }: { isZero: boolean }) {
  return (
    <ChoiceGroup
      name="startingWeight"
      label={text("weight")}
      value={[isZero ? "0" : "1"]}
      options={(["1", "0"] as const).map((value) => ({ value, label: text(`weight.${value}`) }))}
    />
  );
}

/** Reads these fields. A private space is invisible, so it can only be joined by invitation. */
export function accessFromForm({ visibility, joining }: Record<string, string>): Props {
  return {
    visibility: visibility as Schemas["Visibility"],
    joining: visibility === "PRIVATE" ? "INVITATION" : (joining as Schemas["Joining"]),
  };
}
