// Reads the file or text of a list import, and describes why it cannot be read.
import { fieldProblem, Problem } from "../../../api/problem";
import { messages } from "../../../i18n/messages";
import { formatSize } from "../../../i18n/numbers";

const text = messages<typeof import("../../../i18n/tables.en.json")>("tables");

/** The gateway takes 10 MB, and Base64 makes a file larger by a third. */
const MAX_BYTES = 7_000_000;

/** Copies the list, so that it stays readable if the file changes on disk. Errors are shown at `field`. */
export async function readListFile(field: string, list: File | string): Promise<Blob> {
  const content = typeof list === "string" ? new Blob([list]) : list;
  if (content.size > MAX_BYTES) {
    throw fieldProblem(field, text("file.large", { size: formatSize(MAX_BYTES) }));
  }
  const bytes = await content.arrayBuffer().catch(() => {
    throw fieldProblem(field, text("file.changed"));
  });
  return new Blob([bytes]);
}

export function toBase64(content: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result).split(",")[1] ?? "");
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(content);
  });
}

/** Why the server cannot read a file, in the language of the page; null for other problems. */
export function describeFileError(problem: unknown): string | null {
  const rule = problem instanceof Problem ? problem.fields.find(({ field }) => field === "file")?.rule : undefined;
  return text.find(`file.${rule}`);
}
