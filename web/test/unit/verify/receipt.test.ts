import { expect, it } from "vitest";
import { readReceipt } from "../../../src/audit/receipt";

const FIELDS = ["proposalId", "voterId", "choice", "weight", "rulesHash", "nonce", "castAt", "ballotHash"];
const kept = { receipt: Object.fromEntries(FIELDS.map((name) => [name, "é"])), receiptSignature: "— key" };
const marked = `\uFEFF${JSON.stringify(kept)}\r\n`;

it.each([
  ["UTF-8", JSON.stringify(kept)],
  ["UTF-8 with a byte order mark", marked],
  ["UTF-16LE", Buffer.from(marked, "utf16le")],
  ["UTF-16BE", Buffer.from(marked, "utf16le").swap16()],
])("reads a receipt in %s", async (_, content) => {
  expect(await readReceipt(new Blob([content]))).toEqual(kept);
});

it.each(["", "null", "{}", '{"receipt":1}'])("finds no receipt in %j", async (content) => {
  expect(await readReceipt(new Blob([content]))).toBeNull();
});
