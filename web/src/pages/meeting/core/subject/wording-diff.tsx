import { choiceName } from "../../../../i18n/choice-name";
import { TextDiff } from "../../../proposal/versions/text-diff";

interface Wording {
  title?: string;
  body: string;
  choices: readonly string[];
}

function partsOf({ title = "", body, choices }: Wording): string[] {
  return [title, body, choices.map((one) => `• ${choiceName(one)}\n`).join("")];
}

/** The title, text and options that an amendment changes, with deletions and insertions marked. */
export function WordingDiff({ before, after }: { before: Wording; after: Wording }) {
  const old = partsOf(before);
  return (
    <div class="stack tight">
      {partsOf(after).map((part, i) => part !== old[i] && <TextDiff key={i} before={old[i] ?? ""} after={part} />)}
    </div>
  );
}
