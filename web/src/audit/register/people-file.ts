// Reads a CSV list of people for an audit: a member register, or the platform's export of names. `./dao verify` does
// the same: docs/auditors.md.
import { readAmounts } from "./amounts";
import { type CsvRow, decodeText, parseCsvRows } from "./csv";
import { findColumn, findHeader, normalizeHeading } from "./header";
import { RegisterError } from "./register-error";

const MAX_BYTES = 256 * 2 ** 20;
const ID = /^([0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|0x[0-9a-f]{40})$/;
const TOTALS = ["total", "totals", "sum", "summe", "gesamt", "somme", "suma", "المجموع"];

/** One row of the list. Missing texts are empty strings. */
export interface ListedPerson {
  line: number;
  /** The platform's id or the address of a wallet, in lower case. */
  id: string;
  name: string;
  email: string;
  /** Null if the list has no weights. */
  weight: string | null;
}

/** Names and e-mail addresses from the platform, by id. */
export type NamesById = ReadonlyMap<string, { name: string; email?: string }>;

export const personLabel = ({ name, email, id }: ListedPerson): string => name || email || id;

/** Throws a `RegisterError`, as `readNames` does. */
export const readRegister = (file: Blob): Promise<ListedPerson[]> => readPeople(file, true);

export async function readNames(file: Blob): Promise<NamesById> {
  const people = (await readPeople(file, false)).filter(({ id }) => id);
  if (people.length === 0) {
    throw new RegisterError("no-ids");
  }
  return new Map(people.map((person) => [person.id, person]));
}

async function readPeople(file: Blob, withWeights: boolean): Promise<ListedPerson[]> {
  if (file.size > MAX_BYTES) {
    throw new RegisterError("large");
  }
  const bytes = new Uint8Array(await file.arrayBuffer());
  // The magic bytes of .xlsx or .ods (ZIP), and of .xls.
  if (["80,75,3,4", "208,207,17,224"].includes(bytes.subarray(0, 4).join())) {
    throw new RegisterError("workbook");
  }
  const text = decodeText(bytes);
  const { header, separator } = findHeader(text);
  const all = parseCsvRows(text, separator);
  const isTotal = (row: CsvRow) => row === all.at(-1) && TOTALS.includes(normalizeHeading(row.cells.join("")));
  const repeatsHeader = ({ cells }: CsvRow) => cells.join("\n") === header.cells.join("\n");
  const rows = all.filter((row) => row.line > header.line && !repeatsHeader(row) && !isTotal(row));
  const people = rows.map(personReader(header));
  if (people.length === 0) {
    throw new RegisterError("empty");
  }
  const column = withWeights ? findColumn(header, "weight") : -1;
  const weights = column < 0 ? [] : readAmounts(rows, column);
  return people.map((person, at) => ({ ...person, weight: weights[at] ?? null }));
}

function personReader(header: CsvRow): (row: CsvRow) => ListedPerson {
  const ids = [findColumn(header, "id"), findColumn(header, "wallet")];
  const [first, last] = [findColumn(header, "firstName"), findColumn(header, "lastName")];
  const names = [first, first >= 0 && last >= 0 ? -1 : findColumn(header, "name"), last];
  const email = findColumn(header, "email");
  return ({ line, cells, isOpen }) => {
    if (isOpen || cells.slice(header.cells.length).some(Boolean)) {
      throw new RegisterError("cells", line);
    }
    const cell = (at: number) => cells[at] ?? "";
    const person = {
      line,
      id: ids.map((at) => cell(at).toLowerCase()).find((text) => ID.test(text)) ?? "",
      name: names.map(cell).join(" ").replace(/\s+/g, " ").trim(),
      email: cell(email).toLowerCase(),
      weight: null,
    };
    if (personLabel(person) === "") {
      throw new RegisterError("person", line);
    }
    return person;
  };
}
