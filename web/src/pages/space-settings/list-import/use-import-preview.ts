// Loads the server's preview of a list import, and again after each answer or correction. `field` names the form
// field that shows errors. `clear` also drops a response that is still pending.
import { useRef, useState } from "preact/hooks";
import { fieldProblem } from "../../../api/problem";
import type { Schemas } from "../../../api/types";
import type { DisplayError } from "../../../i18n/errors";
import { describeFileError, readListFile, toBase64 } from "./list-file";
import {
  applyAnswer,
  type ImportQuestion,
  INITIAL_PARSE_OPTIONS,
  type ParseOptions,
  withAnsweredQuestions,
} from "./parse-options";

export type ListPreview = Schemas["ListPreview"];

/** An imported list with the server's preview. `parseOptions` has the user's answers on how to parse it. */
export interface PreviewedList {
  parseOptions: ParseOptions;
  preview: ListPreview;
  /** The open questions and the answered ones, so that an answer can be changed. */
  questions: ImportQuestion[];
  /** Whether the preview for a newer answer is still loading. */
  isLoading?: boolean;
  /** The error that made the last answer fail. */
  problem?: DisplayError;
  /** Adds the answer to `parseOptions` and reloads the preview. */
  answer(change: ParseOptions): Promise<void>;
}

/** `file` is in Base64. */
type FetchPreview = (file: string, parseOptions: ParseOptions) => Promise<ListPreview>;

export function useImportPreview(field: string) {
  const [list, setList] = useState<PreviewedList | null>(null);
  const latest = useRef(0);
  // The answers survive `clear`, until a different list is loaded.
  const kept = useRef({ file: "", parseOptions: INITIAL_PARSE_OPTIONS, questions: [] as ImportQuestion[] });
  const load = async (fetchPreview: FetchPreview) => {
    const request = ++latest.current;
    const { file, parseOptions } = kept.current;
    const preview = await fetchPreview(file, parseOptions);
    if (request === latest.current) {
      const questions = withAnsweredQuestions(kept.current.questions, preview.questions, parseOptions);
      kept.current.questions = questions;
      const loaded: PreviewedList = {
        parseOptions,
        preview,
        questions,
        answer: (change) => answer(fetchPreview, loaded, change),
      };
      setList(loaded);
    }
  };
  const answer = async (fetchPreview: FetchPreview, before: PreviewedList, change: ParseOptions) => {
    const parseOptions = applyAnswer(kept.current.parseOptions, change);
    kept.current.parseOptions = parseOptions;
    setList({ ...before, parseOptions, isLoading: true });
    await load(fetchPreview).catch((problem) => {
      if (kept.current.parseOptions === parseOptions) {
        kept.current.parseOptions = before.parseOptions;
        setList((shown) => shown && { ...before, problem });
      }
    });
  };
  const loadPreview = async (source: File | string, fetchPreview: FetchPreview) => {
    const file = await toBase64(await readListFile(field, source));
    const parseOptions =
      file === kept.current.file ? { ...kept.current.parseOptions, confirmRoles: false } : INITIAL_PARSE_OPTIONS;
    kept.current = { ...kept.current, file, parseOptions };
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
