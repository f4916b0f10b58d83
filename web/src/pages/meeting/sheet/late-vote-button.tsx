import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import { fieldProblem } from "../../../api/problem";
import { Field, Select } from "../../../components/form/field";
import type { FormValues } from "../../../components/form/form";
import { FormButton } from "../../../components/form/form-button";
import { messages } from "../../../i18n/messages";
import { formatNumber } from "../../../i18n/numbers";
import { defaultExclusions, type VoteKind, votesToOpen } from "../chair/order";
import { type Subject, subjectOf } from "../core/subject/subjects";
import type { Floor } from "../core/types";
import { requireTime } from "../register/officer-input";
import { MembersField } from "../register/person-picker";
import { useSpaceZone } from "../register/use-space-zone";
import type { OfficerProps } from "../register/with-register";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");
const meetingText = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

/** Records afterwards a vote that the meeting held only on paper. Tellers then enter its ballots as usual. */
export function LateVoteButton({ live, register, floor }: OfficerProps & { floor: Floor }) {
  const { meeting } = live;
  const { zone, hint } = useSpaceZone(live);
  const options = meeting.items
    .flatMap((item) => [...item.amendments, item])
    .flatMap(({ id }) => subjectOf(meeting, id) ?? [])
    .flatMap((subject) => votesToOpen(subject, floor).map((kind) => ({ key: `${subject.id}/${kind}`, subject, kind })))
    .filter(({ kind }) => kind !== "AGAIN" || live.offices.isChair);
  const [picked, setPicked] = useState("");
  const option = options.find(({ key }) => key === picked);
  const submit = async ({ heldAt = "" }: FormValues, formData: FormData) => {
    if (!option) {
      throw fieldProblem("subjectId", text("choose"));
    }
    const { subject, kind } = option;
    const excluded = formData.getAll("excluded").flatMap((id) => String(id).trim() || []);
    const body = {
      subjectId: subject.id,
      textHash: subject.text.hash,
      kind,
      excluded,
      heldAt: requireTime("heldAt", heldAt, zone),
    };
    live.applyFloor((await api.post("/api/v1/meetings/{id}/floor/votes", { path: { id: meeting.id }, body })).data);
    setPicked("");
  };
  const labelOf = ({ number, item, amendment }: Subject, kind: VoteKind) => {
    const mover =
      amendment &&
      `${meetingText("amendment")} ${formatNumber(item.amendments.indexOf(amendment) + 1)}, ${register.nameOf(amendment.moverId)}`;
    return [`${number}. ${item.text.title}`, mover, kind !== "FIRST" && meetingText(`kind.${kind}`)]
      .filter(Boolean)
      .join(" · ");
  };
  return options.length === 0 || !["NOTICED", "ENDED"].includes(floor.state) ? null : (
    <FormButton
      label={text("afterwards.vote")}
      title={text("afterwards.vote")}
      action={text("to-sheet")}
      onSubmit={submit}
    >
      <p>{text("afterwards.hint")}</p>
      <Select
        name="subjectId"
        label={text("sheet.which")}
        value={option?.key ?? ""}
        onChange={({ currentTarget }) => setPicked(currentTarget.value)}
        required
      >
        <option value="" />
        {options.map(({ key, subject, kind }) => (
          <option key={key} value={key}>
            {labelOf(subject, kind)}
          </option>
        ))}
      </Select>
      <Field name="heldAt" hint={hint} label={text("afterwards.time")} type="datetime-local" dir="ltr" required />
      {option && (
        <MembersField
          key={option.key}
          name="excluded"
          label={text("exclude.who")}
          register={register}
          initial={defaultExclusions(option.subject.item)}
          multiple
        />
      )}
    </FormButton>
  );
}
