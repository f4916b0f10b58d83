// Parses weights that users type, and writes weights into inputs.
import { decimalSeparator, unitWeight, type WeightScale } from "./weights";

/** A weight in the smallest unit, or the rule that the text breaks. */
export type ParsedWeight =
  { weight: string } | { rule: "weight-form" | "weight-ambiguous" | "weight-decimals" | "weight-size" };

/** One sign before three digits separates thousands for some people and decimals for others. */
const AMBIGUOUS = /^[1-9]\d{0,2}[.,]\d{3}$/;
const PLAIN = /^(\d*)(?:[.,](\d+))?$/;
const GROUPED = [/^([1-9]\d{0,2}(?:,\d{3})+)(?:\.(\d+))?$/, /^([1-9]\d{0,2}(?:\.\d{3})+)(?:,(\d+))?$/];

/** Reads an amount with a point or a comma, in Latin or Arabic digits, with or without the unit. */
export function parseWeight(typed: string, { weightDecimals, weightUnit }: WeightScale): ParsedWeight {
  const bare = weightUnit && typed.trim().endsWith(weightUnit) ? typed.trim().slice(0, -weightUnit.length) : typed;
  const text = bare
    .trim()
    .replace(/[٠-٩۰-۹]/g, (digit) => String(digit.charCodeAt(0) % 16))
    .replace(/[\s'’٬](?=\d{3}(?!\d))/g, "");
  if (AMBIGUOUS.test(text)) {
    return { rule: "weight-ambiguous" };
  }
  const parts = [PLAIN, ...GROUPED].map((form) => form.exec(text.replace("٫", "."))).find(Boolean);
  if (!parts || text === "") {
    return { rule: "weight-form" };
  }
  const decimals = weightDecimals ?? 0;
  const fraction = (parts[2] ?? "").replace(/0+$/, "");
  if (fraction.length > decimals) {
    return { rule: "weight-decimals" };
  }
  const weight = String(BigInt(`0${parts[1]?.replace(/\D/g, "")}${fraction.padEnd(decimals, "0")}`));
  return weight.length > 38 ? { rule: "weight-size" } : { weight };
}

/** A weight as the value of a field, which `parseWeight` reads back. */
export function toWeightInput(weight: string, scale: WeightScale): string {
  const one = unitWeight(scale);
  const rest = String(one + (BigInt(weight) % one))
    .slice(1)
    .replace(/0+$/, "");
  const text = `${BigInt(weight) / one}${rest && (decimalSeparator() === "," ? "," : ".") + rest}`;
  return AMBIGUOUS.test(text) ? `${text}0` : text;
}

/** Parses the weight in the form field `name`. If it is invalid, throws a field error for `<Form>` to show. */
export function requireWeight(name: string, typed: string, scale: WeightScale): string {
  const read = parseWeight(typed, scale);
  if ("rule" in read) {
    throw Object.assign(new Error(read.rule), { fields: [{ field: name, rule: read.rule, message: read.rule }] });
  }
  return read.weight;
}
