import type { Role } from "../../../rules/roles";
import { type Columns, columnsOf, personIn } from "../table/columns";
import { type Row, readTable, writeTable } from "../table/csv";
import type { Mistake } from "../table/mistakes";

type Naming = "userId" | "email" | "handle";

interface Guest {
  line: number;
  by: Naming;
  name: string;
  /** What the person is called, if the list says it. */
  displayName: string;
  language: string;
  role: string;
  weight: string;
  message: string;
}

/** What all have in common whose lines say nothing else. */
export interface Offer {
  language: string;
  role: string;
  weight: string;
  message: string;
}

export interface Guests {
  guests: Guest[];
  mistakes: Mistake[];
  /** Columns that we do not know. */
  others: string[];
}

const ADDRESS = /[^\s<>()",;:|]+@[^\s<>()",;:|]+/;
const NAME_BEFORE_ADDRESS = /^([^<@]*)</;

/** The people in a list: addresses or handles as people write them down, or a table whose first row names the columns. */
export function readGuests(text: string, rolesByName: ReadonlyMap<string, Role>): Guests {
  const rows = readTable(text);
  const columns = columnsOf(rows[0]);
  const mistakes: Mistake[] = [];
  const guests = columns
    ? rows.slice(1).map((row) => inTable(row, columns, rolesByName, mistakes))
    : rows.flatMap(inPlainList);
  const by = guests[0]?.by;
  for (const guest of guests) {
    if (guest.by !== by) {
      mistakes.push({ line: guest.line, rule: "mixed" });
    }
  }
  return { guests, mistakes, others: columns?.others ?? [] };
}

function inTable(row: Row, { places }: Columns, roles: ReadonlyMap<string, Role>, mistakes: Mistake[]): Guest {
  const cell = (column: Parameters<typeof places.get>[0]) => row.cells[places.get(column) ?? -1] ?? "";
  const by = personIn(places) ?? "email";
  const role = cell("role");
  const known = roles.get(role.toLowerCase());
  if (role !== "" && known === undefined) {
    mistakes.push({ line: row.line, rule: "unknown-role" });
  }
  const person = { name: cell(by), displayName: cell("name"), language: cell("language") };
  return { line: row.line, by, ...person, role: known ?? "", weight: cell("weight"), message: cell("message") };
}

/** "Ada Okafor <ada@example.org>, grace@example.org", a column of names beside one of addresses, or handles. */
function inPlainList({ line, cells }: Row): Guest[] {
  const nothing = { line, displayName: "", language: "", role: "", weight: "", message: "" };
  const addresses = cells.flatMap((cell) => {
    const name = ADDRESS.exec(cell)?.[0];
    return name === undefined ? [] : [{ name, displayName: NAME_BEFORE_ADDRESS.exec(cell)?.[1]?.trim() ?? "" }];
  });
  return addresses.length > 0
    ? addresses.map((person) => ({ ...nothing, by: "email", ...person }))
    : cells.filter((cell) => cell !== "").map((cell) => ({ ...nothing, by: "handle", name: cell.replace(/^@/, "") }));
}

/** The table that is sent, and the line of the person's own list for each of its lines. */
export function tableOf(guests: readonly Guest[], offer: Offer) {
  const { text, lines } = writeTable([
    [guests[0]?.by ?? "email", "role", "weight", "message", "name", "language"],
    ...guests.map(({ name, role, weight, message, displayName, language }) => [
      name,
      role || offer.role,
      weight || offer.weight,
      message || offer.message,
      displayName,
      language || offer.language,
    ]),
  ]);
  const lineOf = (sent: number) => guests[lines.indexOf(sent) - 1]?.line ?? 1;
  return { text, lineOf };
}
