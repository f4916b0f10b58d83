// Finds the header row of a CSV list of people, and identifies its columns by their headings.
import { type CsvRow, parseCsvRows, SEPARATORS } from "./csv";
import { RegisterError } from "./register-error";

const MAX_HEADER_ROWS = 20;

/** The recognised headings of each column. If a list has several of them, the first one named here is preferred. */
const HEADINGS = {
  id: "voterid userid id",
  wallet: "wallet walletaddress address",
  email: "email confirmedemail mail emailaddress emailadresse courriel correo correoelectronico البريدالالكتروني",
  name: "name fullname displayname votername membername member mitglied nom nomcomplet membre nombre nombrecompleto socio الاسم",
  firstName: "firstname givenname vorname prenom",
  lastName: "lastname surname familyname nachname familienname nomdefamille apellido apellidos",
  weight:
    "weight votingweight votes shares stimmgewicht gewicht stimmen anteile poids voix parts peso votos participaciones الوزن وزنالصوت حصص",
};
type Column = keyof typeof HEADINGS;

/** The letters of a heading, without accents and remarks in brackets. */
export const normalizeHeading = (heading: string): string =>
  heading
    .normalize("NFKD")
    .toLowerCase()
    .replace(/\([^)]*\)|\P{L}/gu, "");

/** The row that names the most columns, and the separator with which it does. */
export function findHeader(text: string): { header: CsvRow; separator: string } {
  const tried = SEPARATORS.flatMap((separator) =>
    parseCsvRows(text, separator, MAX_HEADER_ROWS).map((header) => ({ header, separator, score: scoreOf(header) })),
  );
  const [best] = tried.sort((one, other) => other.score - one.score);
  if (!best?.score) {
    throw new RegisterError("header");
  }
  return best;
}

/** The position of a column; -1 if the list has none. */
export function findColumn(header: CsvRow, column: Column): number {
  const headings = HEADINGS[column].split(" ");
  const best = positions(header, headings.slice(0, 1));
  const found = best.length > 0 ? best : positions(header, headings);
  if (found.length > 1) {
    throw new RegisterError("columns", header.line, found.map((at) => header.cells[at]).join(", "));
  }
  return found[0] ?? -1;
}

function scoreOf(row: CsvRow): number {
  const known = Object.values(HEADINGS).filter((headings) => positions(row, headings.split(" ")).length > 0);
  return known.join() === HEADINGS.weight ? 0 : known.length;
}

const positions = ({ cells }: CsvRow, headings: readonly string[]) =>
  cells.flatMap((cell, at) => (headings.includes(normalizeHeading(cell)) ? [at] : []));
