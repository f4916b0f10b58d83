// Unsaved edits of the minutes' notes. Each keeps the text that it replaces, to detect concurrent changes.
import type { Meeting } from "../../core/types";

export interface NoteEdit {
  typed: string;
  /** The stored text when typing began. */
  read: string;
}

/** Edits by API field name: `notes`, `items.<id>` and `declarations.<id>`. */
export type NoteEdits = Record<string, NoteEdit>;

export function storedTexts({ notes, items }: Meeting): Record<string, string> {
  const votes = items.flatMap((item) => [...item.votes, ...item.amendments.flatMap((one) => one.votes)]);
  return Object.fromEntries([
    ["notes", notes],
    ...items.map(({ id, note }) => [`items.${id}`, note]),
    ...votes.map(({ proposalId, declaration }) => [`declarations.${proposalId}`, declaration]),
  ]);
}

/** The edits that differ from what is stored. A draft of an earlier release has only the typed texts. */
export function unsavedEdits(draft: Record<string, NoteEdit | string>, meeting: Meeting): NoteEdits {
  return Object.fromEntries(
    Object.entries(storedTexts(meeting)).flatMap(([name, stored]) => {
      const kept = draft[name];
      const edit = typeof kept === "string" ? { typed: kept, read: stored } : kept;
      return edit && edit.typed !== stored && edit.typed !== edit.read ? [[name, edit]] : [];
    }),
  );
}

/** The name of the first edit whose stored text has changed since typing began. */
export function conflictIn(edits: NoteEdits, meeting: Meeting): string | undefined {
  const stored = storedTexts(meeting);
  return Object.entries(edits).find(([name, { read }]) => read !== stored[name])?.[0];
}

export function notesRequest(edits: NoteEdits) {
  const texts = (side: keyof NoteEdit) => {
    const below = (prefix: string) =>
      Object.fromEntries(
        Object.entries(edits).flatMap(([name, edit]) =>
          name.startsWith(prefix) ? [[name.slice(prefix.length), edit[side]]] : [],
        ),
      );
    const { notes } = edits;
    return { ...(notes && { notes: notes[side] }), items: below("items."), declarations: below("declarations.") };
  };
  return { ...texts("typed"), replaces: texts("read") };
}

/** The edits left after `sent` was saved: text typed in the meantime, rebased on the saved text. */
export function afterSaving(current: NoteEdits, sent: NoteEdits, saved: Meeting): NoteEdits {
  const stored = storedTexts(saved);
  return Object.fromEntries(
    Object.entries(current).flatMap(([name, edit]) => {
      if (sent[name] === undefined) {
        return [[name, edit]];
      }
      return sent[name].typed === edit.typed ? [] : [[name, { ...edit, read: stored[name] ?? "" }]];
    }),
  );
}
