// Tests how pasted agendas are read, and that items keep their settings while the lines are edited.
import { describe, expect, it } from "vitest";
import { agendaText, parseAgenda } from "../../../src/pages/meeting/agenda/agenda-lines";
import { withLines } from "../../../src/pages/meeting/agenda/agenda-values";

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
    const plain = withLines({ lines: "", items: [], removed: [] }, first);
    const start = { ...plain, items: plain.items.map((item, i) => ({ ...item, body: `${i + 1}` })) };
    return edits.reduce((old, lines) => withLines(old, lines), start).items.map(({ body }) => body);
  };

  it.each([
    ["its title is edited", ["Fee\nBoard", "Fees\nBoard"], ["1", "2"]],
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
