// Shows the difference between two texts, with deletions and insertions marked.
import { useMemo } from "preact/hooks";
import { type DiffPiece, diffWords } from "./diff";

/** How many unchanged characters are shown next to a change. */
const CONTEXT_LENGTH = 160;

/** Long unchanged passages are shortened. */
export function TextDiff({ before, after }: { before: string; after: string }) {
  const pieces = useMemo(() => {
    const [old, next] = [stripMarkdown(before), stripMarkdown(after)];
    // If only Markdown syntax has changed, compare the sources.
    return old === next ? diffWords(before, after) : diffWords(old, next);
  }, [before, after]);
  return (
    <div class="changes" dir="auto">
      {pieces.map((piece, i) => renderPiece(piece, i, pieces.length))}
    </div>
  );
}

/** Removes Markdown syntax, which few users know. */
export function stripMarkdown(markdown: string): string {
  return (
    markdown
      .replace(/^#{1,6} +/gm, "")
      .replace(/^[-*] +/gm, "• ")
      .replace(/\*\*(.+?)\*\*/g, "$1")
      // Drop the URLs of pictures and files, which mean nothing to readers.
      .replace(/!\[([^\]]*)\]\([^)]*\)/g, "[$1]")
      .replace(/\[([^\]]*)\]\(\/files\/[^)]*\)/g, "$1")
      .replace(/\[([^\]]*)\]\(([^)\s]*)\)/g, "$1 ($2)")
  );
}

function renderPiece({ kind, text }: DiffPiece, i: number, count: number) {
  switch (kind) {
    case "added":
      return <ins key={i}>{text}</ins>;
    case "removed":
      return <del key={i}>{text}</del>;
    case "same":
      return <span key={i}>{trimContext(text, i > 0, i < count - 1)}</span>;
  }
}

/** Shortens an unchanged passage to the context of its neighbouring changes. */
export function trimContext(text: string, hasChangeBefore: boolean, hasChangeAfter: boolean): string {
  const kept = (hasChangeBefore ? CONTEXT_LENGTH : 0) + (hasChangeAfter ? CONTEXT_LENGTH : 0);
  if (kept === 0 || text.length <= kept + 40) {
    return text;
  }
  const start = hasChangeBefore ? text.slice(0, CONTEXT_LENGTH).replace(/\S*$/, "") : "";
  const end = hasChangeAfter ? text.slice(-CONTEXT_LENGTH).replace(/^\S*/, "") : "";
  return `${start}[…]${end}`;
}
