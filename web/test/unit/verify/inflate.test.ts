// Compares the app's own unpacking with zlib.
import { createHash } from "node:crypto";
import { constants, deflateRawSync } from "node:zlib";
import { expect, it } from "vitest";
import { inflate } from "../../../src/audit/verify/inflate";

const hash = (n) => createHash("sha256").update(String(n)).digest("hex");
const lines = Array.from({ length: 3000 }, (_, n) => `${hash(n % 331)} ${"é".repeat(n % 200)}\n`).join("");

it.each([{ level: 0 }, { level: 1 }, { level: 9 }, { strategy: constants.Z_FIXED }])("unpacks %j", (options) => {
  for (const content of ["", "a", lines].map((text) => Buffer.from(text))) {
    expect(content.equals(inflate(deflateRawSync(content, options), content.length))).toBe(true);
  }
});

it("refuses data that were cut off", () => {
  expect(() => inflate(deflateRawSync(lines).subarray(0, 500), 9999)).toThrow("end too early");
});
