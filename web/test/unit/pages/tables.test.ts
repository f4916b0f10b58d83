import { expect, it } from "vitest";
import { readGuests, tableOf } from "../../../src/pages/manage/invitations/guests";
import { readTable, writeTable } from "../../../src/pages/manage/table/csv";
import { textOfFile } from "../../../src/pages/manage/table/file";
import type { Role } from "../../../src/rules/roles";

const ROLES = new Map<string, Role>([
  ["author", "AUTHOR"],
  ["autor", "AUTHOR"],
]);
const NOTHING = { language: "", role: "MEMBER", weight: "", message: "" };
const namesIn = (list: string) => readGuests(list, ROLES).guests.map(({ name }) => name);

it("reads tables with each separator, and counts lines as people see them", () => {
  expect(readTable("email;weight\r\n\r\nada@example.org;12")).toEqual([
    { line: 1, cells: ["email", "weight"] },
    { line: 3, cells: ["ada@example.org", "12"] },
  ]);
  expect(readTable('sep=,\n"Okafor, Ada",1\n"two\nlines",2\nlast')).toEqual([
    { line: 2, cells: ["Okafor, Ada", "1"] },
    { line: 3, cells: ["two\nlines", "2"] },
    { line: 5, cells: ["last"] },
  ]);
  expect(readTable("a\tsays; something\nb\tno")[0]?.cells).toEqual(["a", "says; something"]);
  expect(readTable("")).toEqual([]);
});

it("writes what it can read again, and knows where each row begins", () => {
  const rows = [["message"], ['She said "yes"\nand came'], ["last"]];

  const { text, lines } = writeTable(rows);

  expect(readTable(text).map(({ cells }) => cells)).toEqual(rows);
  expect(lines).toEqual([1, 2, 4]);
});

it("finds people however they are written down", () => {
  expect(namesIn("ada@example.org\ngrace@example.org")).toEqual(["ada@example.org", "grace@example.org"]);
  expect(namesIn("Ada Okafor <ada@example.org>, Grace <grace@example.org>")).toEqual([
    "ada@example.org",
    "grace@example.org",
  ]);
  expect(namesIn("Ada Okafor\tada@example.org\t12 Quay Street")).toEqual(["ada@example.org"]);
  expect(namesIn("@ada\ngrace")).toEqual(["ada", "grace"]);
  expect(namesIn("")).toEqual([]);
});

it("reads a table with names for its columns in the reader's language", () => {
  const { guests, mistakes, others } = readGuests(
    "Telefon;E-Mail;Rolle;Gewicht\n123;ada@example.org;Autor;5\n;grace@example.org;Chefin;",
    ROLES,
  );

  expect(guests).toMatchObject([
    { name: "ada@example.org", role: "AUTHOR", weight: "5" },
    { name: "grace@example.org", role: "", weight: "" },
  ]);
  expect(mistakes).toEqual([{ line: 3, rule: "unknown-role" }]);
  expect(others).toEqual(["Telefon"]);
});

it("sends the name and the language of each person, or else the language of the form", () => {
  const linesOf = (list: string) =>
    tableOf(readGuests(list, ROLES).guests, { ...NOTHING, language: "de" })
      .text.trim()
      .split("\n")
      .slice(1);

  expect(linesOf('"Lopez, Ana" <ana@example.org>\nben@example.org')).toEqual([
    'ana@example.org,MEMBER,,,"Lopez, Ana",de',
    "ben@example.org,MEMBER,,,,de",
  ]);
  expect(linesOf("Nombre;Correo;Idioma\nAna;ana@example.org;es")).toEqual(["ana@example.org,MEMBER,,,Ana,es"]);
});

it("does not mix addresses and handles, which the API reads as different tables", () => {
  expect(readGuests("ada@example.org\ngrace", ROLES).mistakes).toEqual([{ line: 2, rule: "mixed" }]);
});

it("leads from the lines that were sent back to those of the person", () => {
  const { guests } = readGuests("\n\nada@example.org\n\ngrace@example", ROLES);

  const { text, lineOf } = tableOf(guests, { ...NOTHING, message: "Come!\nWe have cake." });

  expect(text).toBe(
    'email,role,weight,message,name,language\nada@example.org,MEMBER,,"Come!\nWe have cake.",,\ngrace@example,MEMBER,,"Come!\nWe have cake.",,\n',
  );
  expect(lineOf(4)).toBe(5);
});

it("decodes files as Excel saves them", async () => {
  const read = (...bytes: number[]) => textOfFile(new File([new Uint8Array(bytes)], "list.csv"));

  expect(await read(0x4d, 0xfc, 0x6c, 0x6c, 0x65, 0x72)).toBe("Müller");
  expect(await read(0xef, 0xbb, 0xbf, 0x4d, 0xc3, 0xbc)).toBe("Mü");
  expect(await read(0xff, 0xfe, 0x4d, 0, 0xfc, 0)).toBe("Mü");
  await expect(read(0xd0, 0xcf, 0x11, 0xe0)).rejects.toThrow();
});
