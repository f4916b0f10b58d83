// Reads the titles of an agenda that was pasted from a word processor, a spreadsheet or a mail.

const NUMBER = String.raw`\p{Nd}{1,2}(?:\.\p{Nd}{1,2})*`;
const ORDINAL = "الأول|الثاني|الثالث|الرابع|الخامس|السادس|السابع|الثامن|التاسع|العاشر";

/** Word copies its bullets as characters of the private use area, or as "o" and "§" before a tab. */
const BULLET = /^(?:[•◦▪▫■□●○‣⁃·►▶➢➤→✓\uf000-\uf0ff]\s*|[-–—*+]+(?:\s+|$)|#+\s+|[-–](?=\p{L})|[o§Øü](?:\t| {2})\s*)/u;
const LABEL = new RegExp(
  String.raw`^(?:top|tagesordnungspunkt|traktandum|punkt|(?:agenda )?item|point|punto|(?:ال)?بند)[\s.-]*(?:n[°ºor]\.?\s*|#|رقم )?(?:${NUMBER}(?: ?[a-z](?=\))|[a-z])?|[ivx]{1,5}|${ORDINAL})(?:\s*[.):º°–—-]+(?!\p{Nd})|(?=\s|$))\s*`,
  "iu",
);
const BRACKETED = new RegExp(String.raw`^[(\[]?(?:${NUMBER}[a-z]?|[a-z]|[ivx]{2,5})(?:[.º°]?[)\]]\.?|\.?\t)\s*`, "iu");

/** These can also begin a title, as in "2. Vorsitzender", "50 years" or "A. Smith". */
const DOUBTFUL = [
  new RegExp(
    String.raw`^(?=(${NUMBER}))(?:${NUMBER}[a-z]?(?:[.:º°/–—-]+|\s+[:–—-])(?!\p{Nd})|\p{Nd}{1,2}\.${NUMBER}(?=\s))\s*(?:[-–—]\s+)?`,
    "u",
  ),
  /^([IVX]{1,5}|[A-Za-z])\.(?:\s+|$)/u,
  /^(\p{Nd}{1,2})(?:\s+|$)/u,
];
const FIRST = /^(?:0?1|١|۱|[AaI])(?:\.|$)/;
const CAPTION =
  /^(?:(?:vorläufige |provisional |draft )?(?:agenda|tagesordnung)|traktanden|ordre du jour|orden del día|جدول الأعمال)\s*:?$/i;

interface Line {
  indent: number;
  title: string;
  isMarked: boolean;
}

/** One title for each line, without its number or bullet. An indented line without either continues the one above. */
export function parseAgenda(pasted: string): string[] {
  const lines = pasted
    .normalize()
    .replace(/[\u00ad\u200b\u200e\u200f\u202a-\u202e\u2066-\u2069\ufeff]/g, "")
    .replace(/[\v\u2028]/g, " ")
    .split(/\r\n|[\n\r\f\u2029]/)
    .map(readLine);
  const titles: string[] = [];
  let above: Line | null = null;
  for (const line of withoutNumbers(lines)) {
    const title = withoutEmphasis(line.title.replace(/[\s\p{Cc}]+/gu, " ").trim());
    if (!/[\p{L}\p{N}]/u.test(title) || (titles.length === 0 && !line.isMarked && CAPTION.test(title))) {
      above = null;
    } else if (above?.isMarked && !line.isMarked && line.indent > above.indent) {
      titles.push(`${titles.pop()} ${title}`);
    } else {
      titles.push(title);
      above = line;
    }
  }
  return titles;
}

/** The text that `parseAgenda` reads as exactly these titles. */
export function agendaText(titles: readonly string[]): string {
  return titles.map((title, i) => `${i + 1}) ${title}`).join("\n");
}

const withoutEmphasis = (title: string) => title.replace(/^(\*\*?)(\S.*?)\1/, "$2");

function readLine(raw: string): Line {
  const unquoted = raw.replace(/^(?:> ?)+/, "");
  const whole = withoutEmphasis(unquoted.trim());
  const rest = whole.replace(BULLET, "");
  const title = rest.replace(LABEL.test(rest) ? LABEL : BRACKETED, "");
  return { indent: unquoted.search(/\S/), title, isMarked: title !== whole };
}

/** Removes a doubtful mark only if the list counts in that way, from its first number or letter. */
function withoutNumbers(lines: readonly Line[]): Line[] {
  const filled = lines.filter(({ title }) => title !== "");
  const used = DOUBTFUL.filter((form) => {
    const marks = lines.flatMap(({ title, isMarked }) => (isMarked ? [] : (form.exec(title)?.[1] ?? [])));
    const starts = marks.some((mark) => FIRST.test(mark));
    const isUsual = form === DOUBTFUL[0];
    return marks.length > 1
      ? starts || (isUsual && marks.length * 2 > filled.length)
      : starts && isUsual && form.test(filled[0]?.title ?? "");
  });
  return lines.map((line) => {
    const form = !line.isMarked && used.find((one) => one.test(line.title));
    return form ? { ...line, title: line.title.replace(form, ""), isMarked: true } : line;
  });
}
