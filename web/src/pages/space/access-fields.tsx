import { useState } from "preact/hooks";
import type { Schemas } from "../../api/types";
import { Choices } from "../../parts/form/field";
import { words } from "../../words/words";

const text = words<typeof import("../../words/access.en.json")>("access");
const VISIBILITIES = ["PUBLIC", "UNLISTED", "PRIVATE"] as const;
const JOININGS = ["OPEN", "REQUEST", "INVITATION"] as const;

interface Props {
  visibility: Schemas["Visibility"];
  joining: Schemas["Joining"];
}

/** Who can see a space, and how people come in. The fields follow what is suggested until people choose a visibility. */
export function AccessFields({ visibility: suggested, joining }: Props) {
  const [own, setOwn] = useState<Schemas["Visibility"] | null>(null);
  const visibility = own ?? suggested;
  return (
    <>
      <Choices
        key={suggested}
        name="visibility"
        label={text("visibility")}
        value={[visibility]}
        onChoose={(value) => setOwn(value as Schemas["Visibility"])}
        options={VISIBILITIES.map((value) => ({
          value,
          label: text(`visibility.${value}`),
          hint: text(`visibility.${value}.hint`),
        }))}
      />
      <p class="meaning" role="status">
        {text(`seen.${visibility}`)}
      </p>
      {visibility !== "PRIVATE" && (
        // The key chooses anew when another way is suggested.
        <Choices
          key={joining}
          name="joining"
          label={text("joining")}
          value={[joining]}
          options={JOININGS.map((value) => ({
            value,
            label: text(`joining.${value}`),
            hint: text(`joining.${value}.hint`),
          }))}
        />
      )}
    </>
  );
}

/** Whether joining gives a vote. */
export function StartingWeightField({ isZero }: { isZero: boolean }) {
  return (
    <Choices
      name="startingWeight"
      label={text("weight")}
      value={[isZero ? "0" : "1"]}
      options={(["1", "0"] as const).map((value) => ({
        value,
        label: text(`weight.${value}`),
        hint: text(`weight.${value}.hint`),
      }))}
    />
  );
}

/** What the form above has chosen. People do not see a private space, so they cannot ask to join. */
export function accessOf({ visibility, joining }: Record<string, string>): Props {
  return {
    visibility: visibility as Schemas["Visibility"],
    joining: visibility === "PRIVATE" ? "INVITATION" : (joining as Schemas["Joining"]),
  };
}
