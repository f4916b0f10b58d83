// Finds the possible marks (list numbers or bullets) of one line. `list-marks.ts` picks the real ones by context.

/** `word` is any repeated word before a number, and `ordinal` a number in words. */
export type ListMarkerForm = "label" | "word" | "ordinal" | "digit" | "bare" | "dotted" | "time" | "letter" | "bullet";

export interface ListMarker {
  form: ListMarkerForm;
  /** Marks with the same style form one sequence. Examples: "a", "A", or the word before the number. */
  style: string;
  /** The number as the agenda shows it, such as "2a" or "IV". Empty for bullets and times. */
  number: string;
  /** The mark's position in its sequence, from 1. For "2.3" it is 3. */
  count: number;
  /** False if the mark could also be the start of a title, as in "2. Vorsitzender", "50 years" or "A. Smith". */
  isCertain: boolean;
  title: string;
}

const NUMBER = String.raw`\p{Nd}{1,2}(?:\.\p{Nd}{1,2})*`;
const COUNT = String.raw`${NUMBER}(?: ?[a-z](?=\))|[a-z])?|[ivx]{1,5}`;
const END = String.raw`(?:\s*[.:;)\]/º°ªـ–—-]+(?!\p{Nd})|\t)[\s:–—]*(?:-\s+)?`;
const SIGN = String.raw`[\s.-]*(?:n[°ºor]\.?\s*|#|رقم )?`;
const LABEL = "top|tagesordnungspunkt|traktandum|punkt|(?:agenda )?item|point|punto|(?:ال)?بند";
const ARABIC_ORDINALS = "الأول الثاني الثالث الرابع الخامس السادس السابع الثامن التاسع العاشر".split(" ");
const ALPHABETS = ["abcdefghijklmnopqrstuvwxyz", "أبجدهوزحطي", "ابتثجحخدذر"];
const ROMAN: Record<string, number> = { i: 1, v: 5, x: 10 };

/** Word copies its bullets as characters of the private use area, or as "o" and "§" before a tab. */
const BULLET =
  /^(?:[•◦‣⁃·∙»→⇒\p{So}\uf000-\uf0ff]\ufe0f?\s*|(?:[-–—*+ـ]+|\[[ x]?\])(?:\s+|$)|#+\s+|[-–](?=\p{L})|[o§Øü](?:\t| {2})\s*)/u;

const pattern = (source: string) => new RegExp(`^(?:${source})`, "iu");

/** The first group is the style, and the second the number. */
const FORMS: [ListMarkerForm, RegExp][] = [
  ["label", pattern(`()(?:${LABEL})${SIGN}(${COUNT}|${ARABIC_ORDINALS.join("|")})(?:${END}|\\s+|$)`)],
  ["digit", pattern(String.raw`()[(\[]?(\p{Nd}{1,2}(?: ?[a-z](?=\))|[a-z])?)(?:\.0(?:\s+|$)|,(?!\p{Nd})\s*|${END})`)],
  ["dotted", pattern(String.raw`()\(?(\p{Nd}{1,2}\.${NUMBER})(?:${END}|\s+|$)`)],
  ["time", pattern(String.raw`()()(?=\p{Nd}{1,2}[:.h]\p{Nd}{2}(?![.,]?\p{Nd}))`)],
  ["bare", pattern(String.raw`()(\p{Nd}{1,2}[a-z]?)(?:\s+|$)`)],
  ["letter", pattern(String.raw`()[(\[]?([a-z]|[ivx]{2,5})(?:[)\]]\.?\s*|(?=\S*\s|\S+$)(?!-\p{L})${END})`)],
  ["letter", pattern(String.raw`()\(?(\p{Script=Arabic})ـ?${END}`)],
  ["word", pattern(String.raw`(\p{L}+(?:\.|\s+(?:n[°ºor]\.?|#|رقم)))\s*(${NUMBER}[a-z]?)(?:${END}|\s+|$)`)],
  ["word", pattern(String.raw`(\p{L}+) (${NUMBER}[a-z]?)(?=\s*[:)\t–—-]|\.-|$)(?:${END}|$)`)],
  [
    "ordinal",
    pattern(String.raw`(?:(?:${LABEL}) )?([\p{L}\p{M}]{4,}(?: \p{L}+)?\s?(?:\.\s?[-–—]|[.:)]|[-–—ـ](?=\s)))()\s*`),
  ],
];

export const withoutEmphasis = (title: string) => title.replace(/^(\*\*?)(\S.*?)\1/, "$2");

/** All ways to read the start of a line as a mark, the likeliest first. */
export function possibleMarkersOf(line: string): ListMarker[] {
  const title = withoutEmphasis(line.replace(BULLET, ""));
  const marks = FORMS.flatMap(([form, start]) => {
    const [whole, style = "", number = ""] = start.exec(title) ?? [];
    const isCertain = form === "label" || (form !== "word" && form !== "ordinal" && /[)\]\t]/.test(whole ?? ""));
    return whole === undefined
      ? []
      : countsOf(form, style.toLowerCase(), number).map((one) => ({
          ...one,
          form,
          isCertain,
          title: title.slice(whole.length),
        }));
  });
  const bullet: ListMarker = { form: "bullet", style: line[0] ?? "", number: "", count: 0, isCertain: true, title };
  return BULLET.test(line) ? [marks.find(({ isCertain }) => isCertain) ?? bullet] : marks;
}

/** The possible positions of a typed number in its sequence: "i" is Roman 1 or the ninth letter. */
function countsOf(
  form: ListMarkerForm,
  style: string,
  typed: string,
): Pick<ListMarker, "style" | "number" | "count">[] {
  const number = typed.replace(/[٠-٩۰-۹]/g, (digit) => String(digit.charCodeAt(0) % 16)).replace(/^0(?=\d)| /g, "");
  const lower = number.toLowerCase();
  const roman = [...lower].reduce((sum, one, i) => {
    const value = ROMAN[one] ?? Number.NaN;
    return sum + (value < (ROMAN[lower[i + 1] ?? ""] ?? 0) ? -value : value);
  }, 0);
  if (form === "letter") {
    const inCase = (name: string) => (number === lower ? name : name.toUpperCase());
    return [
      { style: inCase("i"), number, count: roman },
      ...ALPHABETS.map((letters) => ({
        style: inCase("a"),
        number,
        count: lower.length === 1 ? letters.indexOf(lower.replace(/[أا]/, letters[0] ?? "")) + 1 : 0,
      })),
    ].filter(({ count }) => count > 0);
  }
  const word = ARABIC_ORDINALS.indexOf(number) + 1;
  const count = word || roman || Number.parseInt(form === "dotted" ? number.replace(/.*\./, "") : number, 10) || 0;
  return [{ style, number: word ? String(word) : number, count }];
}
