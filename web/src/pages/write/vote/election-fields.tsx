// The fields of an election: its seats, what a ballot can say, and each candidate's photo and statement.
import { useContext } from "preact/hooks";
import type { FieldProblem } from "../../../api/problem";
import type { Profile } from "../../../ballots/candidates";
import { ChoiceGroup, Field, TextArea } from "../../../components/form/field";
import { Picture } from "../../../components/picture/picture";
import { PictureField } from "../../../files/picture-field";
import { SpaceIdContext } from "../../../files/space-files-provider";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");

export const ELECTION_SWITCHES = ["majority", "none", "shuffled", "runoff"] as const;

export interface ElectionValues {
  seats: string;
  /** How many a ballot can name; empty for as many as there are seats. */
  most: string;
  switches: readonly string[];
}

export function ElectionFields({
  value,
  onChange,
}: {
  value: ElectionValues;
  onChange(changed: Partial<ElectionValues>): void;
}) {
  const toggle = (name: string) =>
    onChange({
      switches: value.switches.includes(name)
        ? value.switches.filter((one) => one !== name)
        : [...value.switches, name],
    });
  return (
    <>
      <Field
        name="seats"
        label={text("seats")}
        type="number"
        value={value.seats}
        required
        onInput={({ currentTarget }) => onChange({ seats: currentTarget.value })}
      />
      <Field
        name="most"
        label={text("election.most")}
        hint={text("election.most.hint")}
        type="number"
        value={value.most}
        onInput={({ currentTarget }) => onChange({ most: currentTarget.value })}
      />
      <ChoiceGroup
        name="switches"
        label={text("election.rules")}
        multiple
        value={[...value.switches]}
        onChoose={toggle}
        options={ELECTION_SWITCHES.map((name) => ({ value: name, label: text(`election.${name}`) }))}
      />
    </>
  );
}

export function validateElection({ seats, most }: ElectionValues, candidates: number): (FieldProblem | null)[] {
  const error = (field: string, typed: string) =>
    /^[1-9]\d*$/.test(typed) && Number(typed) <= candidates
      ? null
      : { field, rule: "", message: text("flaw.election") };
  return [error("seats", seats), most === "" ? null : error("most", most)];
}

export function ProfileFields({
  name,
  index,
  value,
  onChange,
}: {
  name: string;
  index: number;
  value: Profile;
  onChange(changed: Partial<Profile>): void;
}) {
  const spaceId = useContext(SpaceIdContext);
  return (
    <details>
      <summary>{text("profile", { name })}</summary>
      <PictureField
        of="candidate"
        hasPicture={value.photo !== null}
        spaceId={spaceId}
        onChange={async (photo) => onChange({ photo })}
      >
        {value.photo && (
          <span class="candidate-photo">
            <Picture of={value.photo} alt="" sizes="3rem" />
          </span>
        )}
      </PictureField>
      <TextArea
        name={`statements[${index}]`}
        label={text("profile.statement", { name })}
        rows={4}
        maxLength={2000}
        value={value.statement}
        onInput={({ currentTarget }) => onChange({ statement: currentTarget.value })}
      />
    </details>
  );
}
