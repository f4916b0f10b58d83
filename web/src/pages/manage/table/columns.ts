import type { Row } from "./csv";

export type Column = "userId" | "handle" | "email" | "role" | "weight" | "message" | "name" | "language";

/** What people write above their columns, in all languages of the app. Compared without case, spaces and signs. */
const NAMES: Record<Column, readonly string[]> = {
  userId: ["userid", "id"],
  handle: [
    "handle",
    "memberhandle",
    "username",
    "benutzername",
    "usuario",
    "nombredeusuario",
    "identifiant",
    "nomdutilisateur",
    "اسمالمستخدم",
  ],
  email: [
    "email",
    "mail",
    "confirmedemail",
    "emailaddress",
    "emailadresse",
    "mailadresse",
    "correo",
    "correoelectrónico",
    "courriel",
    "adresseemail",
    "البريد",
    "البريدالإلكتروني",
  ],
  role: ["role", "rolle", "rol", "rôle", "الدور"],
  weight: [
    "weight",
    "votes",
    "shares",
    "gewicht",
    "stimmen",
    "anteile",
    "peso",
    "votos",
    "poids",
    "voix",
    "parts",
    "الوزن",
  ],
  message: ["message", "nachricht", "mensaje", "رسالة"],
  name: ["name", "fullname", "nombre", "nom", "الاسم"],
  language: ["language", "locale", "sprache", "idioma", "langue", "اللغة"],
};

const plain = (name: string) => name.toLowerCase().replace(/[\s_\-'’./]/g, "");

function columnOf(name: string): Column | null {
  const asked = plain(name);
  const found = Object.entries(NAMES).find(([, names]) => names.includes(asked));
  return found === undefined ? null : (found[0] as Column);
}

export interface Columns {
  /** The place of each column that we know. */
  places: Map<Column, number>;
  /** The names of the others. */
  others: string[];
}

/** The columns that the first row names; null if it already has people. */
export function columnsOf(first: Row | undefined): Columns | null {
  const places = new Map<Column, number>();
  const others: string[] = [];
  for (const [place, name] of (first?.cells ?? []).entries()) {
    const column = columnOf(name);
    if (column !== null && !places.has(column)) {
      places.set(column, place);
    } else if (name !== "") {
      others.push(name);
    }
  }
  return personIn(places) === null ? null : { places, others };
}

/** The column that says who is meant: the surest, where there are several. */
export function personIn(places: ReadonlyMap<Column, number>): "userId" | "email" | "handle" | null {
  return (["userId", "email", "handle"] as const).find((column) => places.has(column)) ?? null;
}
