import { language } from "../../words/language";

/** Whether pictures begin on the right. */
export const isMirrored = () => language() === "ar";

/** Where something of this width begins, in percent: pictures run in the direction of the text. */
export function across(start: number, width = 0): string {
  const from = isMirrored() ? 1 - start - width : start;
  return percent(from);
}

export function percent(part: number): string {
  return `${(part * 100).toFixed(3)}%`;
}

/** How much larger than usual the reader's text is. Pictures give their labels that much more room. */
export function textScale(): number {
  return Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;
}
