import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import { useDraft } from "../../../components/form/drafts";
import type { SheetValues, TellerSheet } from "./sheet-values";

export const sheetDraftKey = (proposalId: string) => `sheet/${proposalId}`;

/**
 * A teller's paper ballot entries, with undo, kept across reloads. They stay in the browser until they are handed over
 * for confirmation, because the log records every stored row that is later removed. The first edit only saves an empty
 * sheet, so that the chair is warned before counting without paper.
 */
export function useSheetInput(
  meetingId: string,
  { proposalId, version }: TellerSheet,
  onWritten: (sheet: TellerSheet) => void,
) {
  const [typed, setTyped, clear] = useDraft<SheetValues | null>(sheetDraftKey(proposalId), null);
  const [undoStack, setUndoStack] = useState<(SheetValues | null)[]>([]);
  const [begun, setBegun] = useState<Promise<TellerSheet | null> | null>(null);
  const createEmptySheet = async () => {
    try {
      const request = { path: { id: meetingId, proposalId }, body: { version } };
      const { data } = await api.put("/api/v1/meetings/{id}/floor/sheets/{proposalId}", request);
      onWritten(data);
      return data;
    } catch {
      // Another teller created the sheet first, or the network is down. The next edit retries.
      setBegun(null);
      return null;
    }
  };
  const change = (next: SheetValues | null) => {
    setUndoStack([...undoStack, typed]);
    setTyped(next);
    if (version === 0 && begun === null) {
      setBegun(createEmptySheet());
    }
  };
  const undo = () => {
    setTyped(undoStack.at(-1) ?? null);
    setUndoStack(undoStack.slice(0, -1));
  };
  return {
    typed,
    change,
    undo: undoStack.length > 0 ? undo : null,
    /** The sheet version that the next write must send. */
    storedVersion: async () => Math.max(version, (await begun)?.version ?? 0),
    /** Clears the local input. Call it once the server has stored it, or the officer has abandoned it. */
    discard: () => {
      setTyped(null);
      setUndoStack([]);
      clear();
    },
  };
}
