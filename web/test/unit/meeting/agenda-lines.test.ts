// Tests how pasted agendas are read, and that items keep their settings while the lines are edited.
import { beforeAll, describe, expect, it } from "vitest";
import { loadMessages } from "../../../src/i18n/messages";
import { agendaText, readAgenda } from "../../../src/pages/meeting/agenda/agenda-lines";
import { NO_AGENDA, withAgendaText } from "../../../src/pages/meeting/agenda/agenda-values";
import { kindOf } from "../../../src/pages/meeting/agenda/item-kinds";
import agendas from "./agendas.json";

const parseAgenda = (pasted: string) => readAgenda(pasted).entries.map(({ title }) => title);

const facts = { settings: { defaultRules: {} }, size: null };

beforeAll(() => loadMessages(["meeting-plan", "write"], "en"));

describe.each(agendas)("an agenda with $name", ({ pasted, titles, numbers, leftOut }) => {
  it("has its titles and numbers", () => {
    const agenda = readAgenda(pasted);

    expect(parseAgenda(pasted)).toEqual(titles);
    expect({ ...agenda, numbers: agenda.entries.map(({ number }) => number) }).toMatchObject({
      ...(numbers && { numbers }),
      ...(leftOut && { leftOut }),
    });
  });

  it("reads the same from Windows, in a quoted mail, with blanks at the ends, and decomposed", () => {
    const variants = [
      `\ufeff${pasted.replace(/\r?\n/g, "\r\n")}\r\n\r\n`,
      pasted.includes('"') ? pasted : pasted.replace(/^/gm, "> "),
      pasted.includes('"') ? pasted : `\n${pasted.replace(/$/gm, " ")}`,
      pasted.normalize("NFD"),
    ];

    expect(variants.map(parseAgenda)).toEqual(variants.map(() => titles));
  });

  it("makes an item of each line that it has left out or joined, when asked to", () => {
    const { leftOut, joined } = readAgenda(pasted);

    for (const line of [...leftOut, ...joined]) {
      const { entries } = readAgenda(pasted, [line]);
      expect(entries.filter(({ title }) => title.startsWith(line))).not.toEqual([]);
      expect(new Set(entries.map(({ number }) => number)).size).toBe(entries.length);
    }
  });
});

it.each([
  [
    "Begrüßung|Kassenbericht|Verschiedenes|Treasurer’s report|Questions diverses|Ruegos y preguntas|تقرير المجلس",
    "heading",
  ],
  [
    "Wahl von zwei Vorstandsmitgliedern|Neuwahlen|Election of auditors|Élection du bureau|Elección de cargos|انتخاب المدققين",
    "election",
  ],
  ["Satzungsänderung § 12|Änderung der Satzung|Amendment of the articles", "three-quarters"],
  ["Modification des statuts|Reforma de los estatutos|تعديل النظام الأساسي", "two-thirds"],
  [
    "Bericht und Entlastung|Approval of the annual report|Aprobación del informe|Auswahl der Farbe|Wahlordnung|Electric boats|Eröffnung eines Kontos",
    "basic",
  ],
])("guesses that %s are of the kind %s", (titles, kind) => {
  const kinds = titles
    .split("|")
    .map((title) => kindOf(withAgendaText(NO_AGENDA, title, facts).items[0], facts.settings));

  expect(kinds).toEqual(kinds.map(() => kind));
});

it("makes a heading of an item with sub-items, which follow its kind", () => {
  const { items } = withAgendaText(
    NO_AGENDA,
    "1. Abschluss\na) Bericht\nb) Beschluss\n2. Wahlen\na) Vorsitz\nb) Kasse",
    facts,
  );

  expect(items.map((item) => `${item.number} ${kindOf(item, facts.settings)}`)).toEqual([
    "1 heading",
    "1a heading",
    "1b basic",
    "2 heading",
    "2a election",
    "2b election",
  ]);
});

it("guesses anew while a title is typed, until the item is edited", () => {
  const typed = withAgendaText(withAgendaText(NO_AGENDA, "Wahl", facts), "Wahlordnung", facts);
  const edited = { ...typed, items: [{ ...typed.items[0], isEdited: true }] };

  expect([typed, withAgendaText(edited, "Wahl", facts)].map(({ items }) => items[0].system)).toEqual([
    "basic",
    "basic",
  ]);
});

it.each([
  "Welcome\nFee\nBoard",
  "\ufeffWelcome \r\n\r\n\u00a0\r\nFee\t\rBoard\0\r\n",
  "1.\tWelcome\n2.\tFee\n3.\tBoard",
  "1. Welcome\n2.Fee\nBoard",
  "1) Welcome\n(2) Fee\n3.) Board",
  "1 Welcome\n2 Fee\n3 Board",
  "01 – Welcome\n02 - Fee\n03: Board",
  "7. Welcome\n8. Fee\n9. Board",
  "1. Welcome\n  1.1 Fee\n    a) Board",
  "1. Welcome\n   a. Fee\n   b. Board",
  "I. Welcome\nII. Fee\nIII. Board",
  "Tagesordnung:\n=====\nTOP 1: Welcome\nTOP2 – Fee\nTop\u00a03a) Board",
  "TOP 1\nWelcome\nTOP 2\nFee\nTOP 2.1\tBoard",
  "1.\nWelcome\n2.\nFee\n3.\nBoard",
  "\uf0b7\tWelcome\no\tFee\n§\tBoard",
  "• TOP 1 Welcome\n- Fee\n·      Board",
  "> Agenda\n>\n> 1. Welcome\n>> 2. *Fee*\n> **3. Board**",
  "Point n° 1 : Welcome\nItem 2. Fee\nPunto 3.º Board",
  "1.- Welcome\n2º Fee\n3°) Board",
  "\u200f١- Welcome\n٢. Fee\nالبند الثالث: Board",
])("reads %j", (pasted) => {
  expect(parseAgenda(pasted)).toEqual(["Welcome", "Fee", "Board"]);
});

const LIKE_MARKS = [
  "2027 budget",
  "50 years of rowing",
  "12 new oars",
  "1.000 Euro für das Dach",
  "2. Vorsitzenden wählen",
  "A. Smith’s motion",
  "Topics for May",
  "To 2030 and beyond",
  "Point of order",
  "§ 5 der Satzung",
  "-5 % on fees",
  "<b>Fee</b>",
];

it("keeps what only looks like a number or bullet", () => {
  expect(parseAgenda(LIKE_MARKS.join("\n"))).toEqual(LIKE_MARKS);
  expect(parseAgenda(LIKE_MARKS.map((title, i) => `${i + 1}. ${title}`).join("\n"))).toEqual(LIKE_MARKS);
});

it("joins the lines that a mail has wrapped", () => {
  expect(parseAgenda("1. Raise the fee\n   to 60\n   euros\n2. Board")).toEqual(["Raise the fee to 60 euros", "Board"]);
});

it("reads a stored agenda back unchanged", () => {
  const titles = ["Agenda", "TOP 3 again", "1. FC", ...LIKE_MARKS];

  expect(parseAgenda(agendaText(titles))).toEqual(titles);
});

describe("the text of an item", () => {
  const bodiesAfter = (first: string, ...edits: string[]) => {
    const plain = withAgendaText(NO_AGENDA, first, facts);
    const start = { ...plain, items: plain.items.map((item, i) => ({ ...item, body: `${i + 1}`, isEdited: true })) };
    return edits.reduce((old, lines) => withAgendaText(old, lines, facts), start).items.map(({ body }) => body);
  };

  it.each([
    ["its title is edited", ["Fee\nBoard", "Fees\nBoard"], ["1", "2"]],
    ["a new version rewords it", ["Fee\nAdopt the accounts", "Roof\nFee\nApprove the accounts"], ["", "1", "2"]],
    ["a line is added above", ["Fee\nBoard", "Welcome\nFee\nBoard"], ["", "1", "2"]],
    ["its line is cut and pasted", ["Fee\nBoard", "Board", "Board\nFee"], ["2", "1"]],
    ["a line between equal titles goes", ["Vote\nFee\nVote", "Vote\nVote"], ["1", "3"]],
    ["a line above equal titles goes", ["Fee\nVote\nVote", "Vote\nVote"], ["2", "3"]],
    [
      "a new title passes through its own",
      ["Fee\nBoard", "Fe\nFee\nBoard", "Fee\nFee\nBoard", "Fees\nFee\nBoard"],
      ["", "1", "2"],
    ],
  ])("stays with it when %s", (_, [first, ...edits], bodies) => {
    expect(bodiesAfter(first, ...edits)).toEqual(bodies);
  });

  it("does not pass to another agenda", () => {
    expect(bodiesAfter("Fee\nBoard", "Roof\nOars")).toEqual(["", ""]);
  });
});
