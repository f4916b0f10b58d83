// The fields of a candidate's photo and statement.
import { useContext } from "preact/hooks";
import type { CandidateProfile } from "../../../ballots/candidates";
import { TextArea } from "../../../components/form/field";
import { Picture } from "../../../components/picture/picture";
import { PictureField } from "../../../files/picture-field";
import { SpaceIdContext } from "../../../files/space-files-provider";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");

interface Props {
  name: string;
  /** The name of the statement's field. */
  field: string;
  value: CandidateProfile;
  onChange(changed: Partial<CandidateProfile>): void;
}

export default function ProfileFields({ name, field, value, onChange }: Props) {
  const spaceId = useContext(SpaceIdContext);
  return (
    <>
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
        name={field}
        label={text("profile.statement", { name })}
        rows={4}
        maxLength={2000}
        value={value.statement}
        onInput={({ currentTarget }) => onChange({ statement: currentTarget.value })}
      />
    </>
  );
}
