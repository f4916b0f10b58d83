// Loads the server's preview of a list import, and again after each answer or correction. `field` names the form
// field that shows errors. `clear` also drops a response that is still pending.
import { useRef, useState } from "preact/hooks";
import { fieldProblem } from "../../../api/problem";
import type { Schemas } from "../../../api/types";
import type { DisplayError } from "../../../i18n/errors";
import { describeFileError, readListFile, toBase64 } from "./list-file";
import { FIRST_READING, keepAnswered, merge, type Question, type Reading } from "./reading";

export type ListPreview = Schemas["ListPreview"];

/** An imported list with the server's preview. `reading` has the user's answers on how to parse it. */
export interface PreviewedList {
  reading: Reading;
  preview: ListPreview;
  /** The open questions and the answered ones, so that an answer can be changed. */
  questions: Question[];
  /** Whether the preview for a newer answer is still loading. */
  isLoading?: boolean;
  /** The error that made the last answer fail. */
  problem?: DisplayError;
  /** Adds the answer to `reading` and reloads the preview. */
  answer(change: Reading): Promise<void>;
}

/** `file` is in Base64. */
type FetchPreview = (file: string, reading: Reading) => Promise<ListPreview>;

export function useImportPreview(field: string) {
  const [list, setList] = useState<PreviewedList | null>(null);
  const latest = useRef(0);
  // The answers survive `clear`, until a different list is loaded.
  const kept = useRef({ file: "", reading: FIRST_READING, questions: [] as Question[] });
  const load = async (fetchPreview: FetchPreview) => {
    const request = ++latest.current;
    const { file, reading } = kept.current;
    const preview = await fetchPreview(file, reading);
    if (request === latest.current) {
      const questions = keepAnswered(kept.current.questions, preview.questions, reading);
      kept.current.questions = questions;
      const loaded: PreviewedList = {
        reading,
        preview,
        questions,
        answer: (change) => answer(fetchPreview, loaded, change),
      };
      setList(loaded);
    }
  };
  const answer = async (fetchPreview: FetchPreview, before: PreviewedList, change: Reading) => {
    const reading = merge(kept.current.reading, change);
    kept.current.reading = reading;
    setList({ ...before, reading, isLoading: true });
    await load(fetchPreview).catch((problem) => {
      if (kept.current.reading === reading) {
        kept.current.reading = before.reading;
        setList((shown) => shown && { ...before, problem });
      }
    });
  };
  const loadPreview = async (source: File | string, fetchPreview: FetchPreview) => {
    const file = await toBase64(await readListFile(field, source));
    const reading = file === kept.current.file ? { ...kept.current.reading, confirmRoles: false } : FIRST_READING;
    kept.current = { ...kept.current, file, reading };
    await load(fetchPreview).catch((problem) => {
      const reason = describeFileError(problem);
      throw reason === null ? problem : fieldProblem(field, reason);
    });
  };
  const clear = () => {
    latest.current++;
    setList(null);
  };
  return { list, loadPreview, clear };
}
