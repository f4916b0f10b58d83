// Computes a word-level diff of two texts. Unchanged paragraphs are matched first.
export interface DiffPiece {
  kind: "same" | "removed" | "added";
  text: string;
}

/** With more changes than this, the diff shows a full replacement, which is easier to read. */
const MAX_CHANGES = 600;

/** Scripts without spaces between words are compared letter by letter. */
const WORDS =
  /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Thai}]|[\p{L}\p{M}\p{N}]+|\s+|[^\p{L}\p{M}\p{N}\s]/gu;

/** Matches each line together with its line break. */
const LINES = /[^\n]*\n|[^\n]+/g;

export function diffWords(before: string, after: string): DiffPiece[] {
  const paragraphs = diffTokens(before.match(LINES) ?? [], after.match(LINES) ?? []);
  const pieces: DiffPiece[] = [];
  for (let i = 0; i < paragraphs.length; i++) {
    const [one, next] = [paragraphs[i], paragraphs[i + 1]];
    if (one?.kind === "removed" && next?.kind === "added") {
      pieces.push(...diffTokens(one.text.match(WORDS) ?? [], next.text.match(WORDS) ?? []));
      i++;
    } else if (one) {
      pieces.push(one);
    }
  }
  return mergePieces(pieces);
}

/** The shortest edit script (Myers 1986); above `MAX_CHANGES`, a full replacement. */
function diffTokens(before: readonly string[], after: readonly string[]): DiffPiece[] {
  let start = 0;
  while (start < before.length && start < after.length && before[start] === after[start]) {
    start++;
  }
  let end = 0;
  const maxSuffix = Math.min(before.length, after.length) - start;
  while (end < maxSuffix && before.at(-1 - end) === after.at(-1 - end)) {
    end++;
  }
  const [old, next] = [before.slice(start, before.length - end), after.slice(start, after.length - end)];
  return mergePieces([
    { kind: "same", text: before.slice(0, start).join("") },
    ...shortestEdit(old, next),
    { kind: "same", text: before.slice(before.length - end).join("") },
  ]);
}

function shortestEdit(old: readonly string[], next: readonly string[]): DiffPiece[] {
  /** For each number of changes: the furthest index in `old` that each diagonal reaches. */
  const reached: Map<number, number>[] = [];
  let last = new Map([[1, 0]]);
  for (let changes = 0; changes <= Math.min(old.length + next.length, MAX_CHANGES); changes++) {
    const current = new Map<number, number>();
    reached.push(current);
    for (let diagonal = -changes; diagonal <= changes; diagonal += 2) {
      let x = isAddition(last, diagonal, changes) ? furthest(last, diagonal + 1) : furthest(last, diagonal - 1) + 1;
      while (x < old.length && x - diagonal < next.length && old[x] === next[x - diagonal]) {
        x++;
      }
      current.set(diagonal, x);
      if (x >= old.length && x - diagonal >= next.length) {
        return backtrack(reached, old, next);
      }
    }
    last = current;
  }
  return [
    { kind: "removed", text: old.join("") },
    { kind: "added", text: next.join("") },
  ];
}

const furthest = (reached: ReadonlyMap<number, number> | undefined, diagonal: number) => reached?.get(diagonal) ?? -1;

function isAddition(last: ReadonlyMap<number, number> | undefined, diagonal: number, changes: number): boolean {
  return diagonal === -changes || (diagonal !== changes && furthest(last, diagonal - 1) < furthest(last, diagonal + 1));
}

function backtrack(
  reached: readonly Map<number, number>[],
  old: readonly string[],
  next: readonly string[],
): DiffPiece[] {
  const pieces: DiffPiece[] = [];
  let [x, y] = [old.length, next.length];
  for (let changes = reached.length - 1; changes >= 0; changes--) {
    const last = changes === 0 ? undefined : reached[changes - 1];
    const diagonal = x - y;
    const wasAdded = isAddition(last, diagonal, changes);
    const from = wasAdded ? diagonal + 1 : diagonal - 1;
    const [fromX, fromY] = changes === 0 ? [0, 0] : [furthest(last, from), furthest(last, from) - from];
    while (x > fromX && y > fromY) {
      pieces.push({ kind: "same", text: old[--x] ?? "" });
      y--;
    }
    if (changes > 0) {
      pieces.push(wasAdded ? { kind: "added", text: next[--y] ?? "" } : { kind: "removed", text: old[--x] ?? "" });
    }
  }
  return pieces.reverse();
}

/** Merges neighbours of one kind, puts deletions before insertions, and absorbs spaces between changes. */
function mergePieces(pieces: readonly DiffPiece[]): DiffPiece[] {
  const result: DiffPiece[] = [];
  let [removed, added] = ["", ""];
  const flush = () => {
    result.push({ kind: "removed", text: removed }, { kind: "added", text: added });
    [removed, added] = ["", ""];
  };
  pieces.forEach(({ kind, text }, i) => {
    const isGap = kind === "same" && /^ +$/.test(text) && removed + added !== "" && isChange(pieces[i + 1]);
    removed += kind === "removed" || isGap ? text : "";
    added += kind === "added" || isGap ? text : "";
    if (kind === "same" && !isGap) {
      flush();
      const before = result.findLast((piece) => piece.text !== "");
      if (before?.kind === "same") {
        before.text += text;
      } else {
        result.push({ kind, text });
      }
    }
  });
  flush();
  return result.filter((piece) => piece.text !== "");
}

function isChange(piece: DiffPiece | undefined): boolean {
  return piece !== undefined && piece.kind !== "same";
}
