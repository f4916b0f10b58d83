// Keeps the unsaved notes of a meeting as a draft, and saves them.
import { useRef } from "preact/hooks";
import { api } from "../../../../api/client";
import { Problem } from "../../../../api/problem";
import { useDraft } from "../../../../components/form/drafts";
import type { LiveMeeting } from "../../core/use-meeting";
import {
  afterSaving,
  conflictIn,
  type NoteEdit,
  type NoteEdits,
  notesRequest,
  storedTexts,
  unsavedEdits,
} from "./notes-edits";

export interface Notes {
  stored: Record<string, string>;
  edits: NoteEdits;
  /** Whether another officer has changed one of the edited texts. */
  hasConflict: boolean;
  edit(name: string, edit: NoteEdit): void;
  /**
   * Saves the edits, and `defaultNotes` if the general notes are empty. Resolves to false if another officer has
   * changed one of the texts; the form then shows both versions.
   */
  save(defaultNotes?: string): Promise<boolean>;
}

export function useNotes({ meeting, apply }: LiveMeeting): Notes {
  const [draft, setDraft] = useDraft<Record<string, NoteEdit | string>>(`minutes/${meeting.id}`, {});
  const edits = unsavedEdits(draft, meeting);
  const latest = useRef(edits);
  latest.current = edits;
  const path = { id: meeting.id };
  const edit = (name: string, next: NoteEdit) => setDraft({ ...latest.current, [name]: next });
  const save = async (defaultNotes = "") => {
    const stored = meeting.notes ?? "";
    const { notes: { typed, read } = { typed: stored, read: stored } } = latest.current;
    if (defaultNotes && !typed) {
      latest.current = { ...latest.current, notes: { typed: defaultNotes, read } };
      setDraft(latest.current);
    }
    const sent = latest.current;
    try {
      if (Object.keys(sent).length > 0) {
        const { data } = await api.patch("/api/v1/meetings/{id}/notes", { path, body: notesRequest(sent) });
        setDraft(afterSaving(latest.current, sent, data));
        apply(data);
      }
      return true;
    } catch (problem) {
      if (!(problem instanceof Problem) || problem.code !== "text-changed") {
        throw problem;
      }
      // Request a newer version, so that no cache answers with the old one.
      const { data } = await api.get("/api/v1/meetings/{id}", { path, query: { version: meeting.version + 1 } });
      apply(data);
      document.getElementsByName(conflictIn(sent, data) ?? "")[0]?.focus();
      return false;
    }
  };
  return { stored: storedTexts(meeting), edits, hasConflict: conflictIn(edits, meeting) !== undefined, edit, save };
}
