// Guesses from the usual words of a title whether an item is voted on, and how.

import type { ItemKind } from "./item-kinds";

/** Word stems by kind. The first matching row wins, so that "Approval of the report" is a motion. */
const STEMS: [ItemKind, string][] = [
  [
    "three-quarters",
    "satzungs[aä]nder|satzungsneu|(?:[aä]nderung|neufassung) .*satzung|(?:amend|change|alter).*(?:statutes|articles|constitution|bylaws)",
  ],
  [
    "two-thirds",
    "(?:modifi|r[eé]vis|reforma|[aä]nderung).*(?:statuts|estatutos|statuten)|statuten[aä]nder|تعديل .*النظام",
  ],
  [
    "election",
    "(?!\\p{L}*auswahl)(?:neu|nach|wieder|\\p{L}+s)?wahl(?:en)?(?!\\p{L})|(?:re-?)?elect(?:ions?)?(?!\\p{L})|[eé]lections?|elecci[oó]n|(?:ال)?انتخاب",
  ],
  [
    "basic",
    "beschluss|genehmig|entlast|abstimm|approv|adopt|approb|aproba|vot[ea]|quitus|(?:و|ال|وال)?(?:اعتماد|مصادقة|إقرار)",
  ],
  [
    "heading",
    "begrü|eröffnung(?! eine)|verschiedenes|sonstiges|\\p{L}*bericht|welcome|apologies|other business|aob|report|accueil|ouverture(?! d.un)|questions diverses|rapport|bienvenida|ruegos|informe|(?:ال)?(?:افتتاح|ترحيب|تقرير|تقارير)|ما يستجد",
  ],
];
const ROWS = STEMS.map(([kind, stems]) => [kind, new RegExp(`(?:^|\\P{L})(?:${stems})`, "iu")] as const);

/** Null if the title has none of the words. */
export function guessKind(title: string): ItemKind | null {
  return ROWS.find(([, stems]) => stems.test(title))?.[0] ?? null;
}
