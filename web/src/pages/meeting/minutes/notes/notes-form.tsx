// The form for the minutes' notes. If chair and secretary change the same text, it shows both versions.
import { useState } from "preact/hooks";
import { Button } from "../../../../components/form/button";
import { TextArea } from "../../../../components/form/field";
import { Form } from "../../../../components/form/form";
import { toast } from "../../../../components/overlay/toast";
import { Notice } from "../../../../components/page/notice";
import { messages } from "../../../../i18n/messages";
import { formatWeight } from "../../../../i18n/weights";
import { isVoidVote } from "../../core/subject/subjects";
import type { LiveMeeting } from "../../core/use-meeting";
import { proposedDeclaration } from "../declaration";
import { proposedNotes } from "../notice-periods";
import { labelledVotes, titleOf } from "../vote-labels";
import type { Notes } from "./use-notes";

const text = messages<typeof import("../../../../i18n/meeting-minutes.en.json")>("meeting-minutes");

export function NotesForm({ live, notes }: { live: LiveMeeting; notes: Notes }) {
  const { meeting } = live;
  const save = async () => (await notes.save()) && toast(text("saved"));
  return (
    <Form action={text("save")} onSubmit={save}>
      <NoteField name="notes" label={text("notes")} rows={4} proposed={proposedNotes(meeting)} notes={notes} />
      <MissedQuorum live={live} notes={notes} />
      {meeting.items.map((item) => (
        <fieldset key={item.id} class="stack tight item-notes">
          <legend dir="auto">{titleOf(meeting, item)}</legend>
          <NoteField name={`items.${item.id}`} label={text("note")} notes={notes} />
          {labelledVotes(item).map((one) => {
            const name = `declarations.${one.vote.proposalId}`;
            const proposed = proposedDeclaration(item, one);
            const label = `${text("declaration")} (${one.label})`;
            const isNeeded = proposed || notes.stored[name] || notes.edits[name];
            return isNeeded && <NoteField key={name} name={name} label={label} proposed={proposed} notes={notes} />;
          })}
        </fieldset>
      ))}
      {notes.hasConflict && <p class="error">{text("conflict.unsaved")}</p>}
    </Form>
  );
}

interface FieldProps {
  name: string;
  label: string;
  rows?: number;
  /** The default text, which the minutes use unless another is saved. */
  proposed?: string;
  notes: Notes;
}

function NoteField({ name, label, rows = 1, proposed = "", notes }: FieldProps) {
  const [isEmptied, setEmptied] = useState(false);
  const stored = notes.stored[name] ?? "";
  const edit = notes.edits[name];
  const onType = (typed: string) => {
    setEmptied(typed === "");
    notes.edit(name, { typed: typed === proposed ? "" : typed, read: edit?.read ?? stored });
  };
  const resolveConflictWith = (typed: string) => () => notes.edit(name, { typed, read: stored });
  const written = edit?.typed ?? stored;
  return (
    <>
      <TextArea
        name={name}
        label={label}
        rows={rows}
        value={written || (isEmptied ? "" : proposed)}
        placeholder={proposed}
        onInput={({ currentTarget }) => onType(currentTarget.value)}
      />
      {edit && edit.read !== stored && (
        <Notice
          tone="danger"
          remedy={(
            [
              ["both", [stored, edit.typed].filter(Boolean).join("\n")],
              ["mine", edit.typed],
              ["theirs", stored],
            ] as const
          ).map(([choice, typed]) => (
            <Button key={choice} kind="small" label={text(`conflict.${choice}`)} onClick={resolveConflictWith(typed)} />
          ))}
        >
          <p role="alert">{text("conflict")}</p>
          <blockquote class="changes" dir="auto">
            {stored || proposed || "–"}
          </blockquote>
        </Notice>
      )}
    </>
  );
}

/** Offers to note a missed quorum if the meeting held no vote, because only votes record the quorum. */
function MissedQuorum({ live: { meeting, floor }, notes }: { live: LiveMeeting; notes: Notes }) {
  const attendance = floor?.attendance;
  const hasVoted = meeting.items.some((item) => labelledVotes(item).some(({ vote }) => !isVoidVote(vote)));
  if (hasVoted || attendance?.quorumReached !== false) {
    return null;
  }
  const { notes: stored = "" } = notes.stored;
  const { notes: { typed, read } = { typed: stored, read: stored } } = notes.edits;
  const sentence = text("quorum.noted", {
    number: attendance.people,
    members: attendance.members,
    weight: formatWeight(attendance.weight, attendance),
    all: formatWeight(attendance.totalWeight, attendance),
  });
  const add = () => notes.edit("notes", { typed: `${typed || proposedNotes(meeting)}\n${sentence}`.trim(), read });
  return typed.includes(sentence) ? null : (
    <p>
      <Button kind="small" label={text("quorum.note")} onClick={add} />
    </p>
  );
}
