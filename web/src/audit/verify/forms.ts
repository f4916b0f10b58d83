// Validates an archive's JSON objects against the schemas ("forms") in `archive-forms.json`, so that they have only
// known fields and values. `Forms` in `tally` uses the same list.
import { canonicalJson } from "../../crypto/canonical-json";
import list from "./archive-forms.json";
import { parseJson } from "./files/archive";
import type { Findings } from "./findings";

type Form = string | readonly Form[] | { readonly [field: string]: Form };
type Parsed = ReturnType<typeof JSON.parse>;

const FORMS = new Map<string, Form>(Object.entries(list.forms).map(([name, form]) => [`$${name}`, form]));
const RECORDS = new Map<unknown, Form>(
  Object.entries(list.records).map(([kind, fields]) => [kind, { ...list.record, ...fields }]),
);
const TYPES = new Map<string, (value: unknown) => boolean>([
  ["$any", () => true],
  ["$text", (value) => typeof value === "string"],
  ["$integer", (value) => typeof value === "number" && (value | 0) === value],
  ["$null", (value) => value === null],
  ["$true", (value) => value === true],
  ["$false", (value) => value === false],
  ...Object.entries(list.patterns).map(([name, source]) => {
    const pattern = new RegExp(`^(?:${source})$`);
    return [`$${name}`, (value: unknown) => typeof value === "string" && pattern.test(value)] as const;
  }),
]);

function fits(value: unknown, form: Form): boolean {
  if (typeof form === "string") {
    const named = FORMS.get(form);
    return named ? fits(value, named) : form.split("|").some((type) => TYPES.get(type)?.(value) ?? type === value);
  }
  if (Array.isArray(form)) {
    return Array.isArray(value) && value.every((element) => fits(element, form[0]));
  }
  return typeof value === "object" && value !== null && !Array.isArray(value) && hasFields(value, Object.entries(form));
}

/** A key is `name`, `name?` if optional, or has a condition such as `name if other`, on another field's presence. */
function hasFields(object: object, fields: [key: string, form: Form][]): boolean {
  const given = new Map(Object.entries(object));
  const unknown = new Set(given.keys());
  const areKnown = fields.every(([key, form]) => {
    const [name = "", condition, other = ""] = key.replace("?", "").split(" ");
    const isExpected = condition === undefined || given.has(other) === (condition === "if");
    unknown.delete(name);
    return (key.endsWith("?") || given.has(name) === isExpected) && (!given.has(name) || fits(given.get(name), form));
  });
  return areKnown && unknown.size === 0;
}

/** Parses a file or a line, and records a finding if it does not match the named schema. */
export function parseWithSchema(name: keyof typeof list.forms, text: string, findings: Findings): Parsed {
  const value = parseJson(text);
  findings.require(fits(value, `$${name}`), "unknown");
  return value;
}

/** Parses and validates a log record, which must also be canonical JSON. */
export function readRecord(line: string, findings: Findings): Parsed {
  const record = parseJson(line);
  const form = RECORDS.get(record.kind);
  findings.require(form !== undefined && fits(record, form), "unknown");
  findings.require(canonicalJson(record) === line, "entries");
  return record;
}
