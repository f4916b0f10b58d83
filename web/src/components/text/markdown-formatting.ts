// Applies a button of the editor's toolbar: adds Markdown syntax around the selection, or around `example` if nothing
// is selected.
export type FormatKind = "heading" | "bold" | "list" | "link";

export interface FormattedText {
  text: string;
  /** The selection afterwards, so that the user can type over it. */
  start: number;
  end: number;
}

export function applyFormat(
  kind: FormatKind,
  text: string,
  start: number,
  end: number,
  example: string,
): FormattedText {
  const chosen = text.slice(start, end) || example;
  const put = (before: string, inside: string, after: string, from = start): FormattedText => ({
    text: text.slice(0, from) + before + inside + after + text.slice(end),
    start: from + before.length,
    end: from + before.length + inside.length,
  });
  switch (kind) {
    case "bold":
      return put("**", chosen, "**");
    case "link":
      return /^https?:\/\/\S+$/.test(chosen) ? put("[", example, `](${chosen})`) : put(`[${chosen}](`, "https://", ")");
    case "heading":
      return put(`${gap(text, start)}## `, chosen, "\n\n");
    case "list":
      return put(gap(text, start), chosen.replace(/^(?!- )/gm, "- "), "\n");
  }
}

/** Headings and lists begin after an empty line. */
function gap(text: string, start: number): string {
  const before = text.slice(0, start);
  return before === "" || before.endsWith("\n\n") ? "" : before.endsWith("\n") ? "\n" : "\n\n";
}
