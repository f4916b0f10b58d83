// Describes an amendment's changes in sentences, such as "replace these words with those".
import { messages } from "../../../../i18n/messages";
import type { MinutesContext } from "../../../minutes/minutes-document";
import type { DiffPiece } from "../../../proposal/versions/diff";
import type { Item } from "../../core/types";

const text = messages<typeof import("../../../../i18n/meeting-minutes.en.json")>("meeting-minutes");

/** Up to two words before and after a change, on the same line, are quoted to locate it. */
const WORDS_BEFORE = /(?:\S+[^\S\n]+){0,2}\S*$/;
const WORDS_AFTER = /^\S*(?:[^\S\n]+\S+){0,2}/;
/** Changes with at most four words between them are merged. */
const SHORT_GAP = /^\S*(?:[^\S\n]+\S+){0,4}[^\S\n]*$/;
/** Only this many characters around a change are searched for those words. */
const MAX_CONTEXT = 200;

type Change = [before: string, after: string];

export function describeChanges(
  before: Item["text"],
  after: Item["text"],
  { diffTexts }: Pick<MinutesContext, "diffTexts">,
): string[] {
  const removedChoices = before.choices.filter((one) => !after.choices.includes(one));
  const addedChoices = after.choices.filter((one) => !before.choices.includes(one));
  const words = [
    ...changedPassages(diffTexts(before.body, after.body)),
    ...removedChoices.map((one): Change => [one, ""]),
    ...addedChoices.map((one): Change => ["", one]),
  ].flatMap(describe);
  const all = before.title === after.title ? words : [text("change.title", { title: after.title }), ...words];
  return all.length > 0 ? all : [text("change.layout")];
}

function describe(change: Change): string[] {
  const [old = "", next = ""] = change.map((passage) => passage.trim());
  return old === next ? [] : [text(old === "" ? "change.add" : next === "" ? "change.drop" : "change", { old, next })];
}

function changedPassages(pieces: readonly DiffPiece[]): Change[] {
  const changes: Change[] = [];
  let currentChange: Change | null = null;
  let lead = "";
  for (const [i, { kind, text: words }] of pieces.entries()) {
    if (kind !== "same") {
      currentChange ??= [lead, lead];
      currentChange[kind === "removed" ? 0 : 1] += words;
    } else if (currentChange && i < pieces.length - 1 && SHORT_GAP.test(words)) {
      currentChange = [currentChange[0] + words, currentChange[1] + words];
    } else {
      if (currentChange) {
        const isWholeLines = currentChange.every((passage) => passage === "" || passage.endsWith("\n"));
        const tail = isWholeLines ? "" : (WORDS_AFTER.exec(words.slice(0, MAX_CONTEXT))?.[0] ?? "");
        changes.push([currentChange[0] + tail, currentChange[1] + tail]);
      }
      currentChange = null;
      lead = WORDS_BEFORE.exec(words.slice(-MAX_CONTEXT))?.[0] ?? "";
    }
  }
  return currentChange ? [...changes, currentChange] : changes;
}
