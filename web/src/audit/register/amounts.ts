// Parses and formats the weights in a member register. An amount is a decimal in shortest form ("1250.5"), so equal
// amounts are equal strings.
import type { CsvRow } from "./csv";
import { RegisterError } from "./register-error";

const WITH_POINT = /^(\d{1,60}|[1-9]\d{0,2}([, '’]\d{3}){1,20})(\.\d{1,60})?$/;

/** Parses a column of weights. Infers from the whole column whether the decimal mark is a point or a comma. */
export function readAmounts(rows: readonly CsvRow[], column: number): string[] {
  const texts = rows.map(({ cells }) => toAsciiDigits(cells[column] ?? ""));
  const withPoint = texts.map(read);
  const withComma = texts.map((text) => read(text.replace(/[.,]/g, (mark) => (mark === "." ? "," : "."))));
  const [pointFails, commaFails] = [withPoint.indexOf(""), withComma.indexOf("")];
  const fail = (fault: "weight" | "ambiguous", at: number) =>
    new RegisterError(fault, rows[at]?.line, rows[at]?.cells[column]);
  if (pointFails >= 0 && commaFails >= 0) {
    throw fail("weight", Math.max(pointFails, commaFails));
  }
  const doubtful = pointFails === commaFails ? withPoint.findIndex((amount, at) => amount !== withComma[at]) : -1;
  if (doubtful >= 0) {
    throw fail("ambiguous", doubtful);
  }
  return pointFails < 0 ? withPoint : withComma;
}

/** Converts a weight in the smallest unit to a decimal amount. */
export function amountOf(weight: string, decimals: number): string {
  const digits = BigInt(weight)
    .toString()
    .padStart(decimals + 1, "0");
  const point = digits.length - decimals;
  return shortest(digits.slice(0, point), digits.slice(point));
}

/** Pads three decimals with a zero, so that the point cannot be read as a thousands separator. */
export const writeAmount = (amount: string): string => amount.replace(/\.\d{3}$/, "$&0");

/** Parses a number with a decimal point; returns "" if the text is not one. */
function read(text: string): string {
  const [whole = "", decimals = ""] = text.replace(/[^\d.]/g, "").split(".");
  return WITH_POINT.test(text) ? shortest(whole, decimals) : "";
}

const shortest = (whole: string, decimals: string) => `${BigInt(whole)}.${decimals}`.replace(/\.?0*$/, "");

function toAsciiDigits(text: string): string {
  return text
    .normalize("NFKC")
    .replace(/[٠-٩]/g, (digit) => String(digit.charCodeAt(0) - 0x660))
    .replaceAll("٫", ".")
    .replaceAll("٬", ",");
}
