// Unpacks as a browser without DecompressionStream does.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { constants, deflateRawSync } from "node:zlib";
import { expect, it, onTestFinished, vi } from "vitest";
import { Archive } from "../../../src/audit/verify/files/archive";
import { inflate } from "../../../src/audit/verify/files/inflate";

const hash = (n: number) => createHash("sha256").update(String(n)).digest("hex");
const lines = Array.from({ length: 3000 }, (_, n) => `${hash(n)} ${"é".repeat(n % 200)}\n`).join("");

const unpack = (packed: Uint8Array, size = 2 ** 20) => new Response(inflate(new Blob([packed]), size)).text();

it.each([{ level: 0 }, { level: 9 }, { strategy: constants.Z_FIXED }])("unpacks %j", async (options) => {
  for (const text of ["", "a", lines]) {
    expect(await unpack(deflateRawSync(text, options), Buffer.byteLength(text))).toBe(text);
  }
});

it("reads an archive as other browsers do", async () => {
  const zip = readFileSync(new URL("../../../../contracts/archives/secret-untouched.zip", import.meta.url));
  const read = async () => (await Archive.open(new Blob([zip]))).text("election.bel");
  const expected = await read();
  const native = DecompressionStream;
  onTestFinished(() => void vi.stubGlobal("DecompressionStream", native));
  vi.stubGlobal("DecompressionStream", undefined);

  expect(await read()).toBe(expected);
});

it.each([
  ["no data", Buffer.of()],
  ["data that were cut off", deflateRawSync(lines).subarray(0, 20_000)],
  ["data without a last block", deflateRawSync("a", { finishFlush: constants.Z_SYNC_FLUSH })],
  ["a block of an unknown type", Buffer.of(0b111)],
  ["a stored block with two different lengths", Buffer.of(1, 1, 0, 0, 0, 97)],
  ["a copy from before the start", deflateRawSync("abcdefgh", { dictionary: Buffer.from("abcdefgh") })],
])("refuses %s", async (_, packed) => {
  await expect(unpack(packed)).rejects.toThrow("broken or end too early");
});

it("refuses more than the stated size", async () => {
  await expect(unpack(deflateRawSync(lines), Buffer.byteLength(lines) - 1)).rejects.toThrow("larger than");
});

it("unpacks only the start of a bomb whose reader stops", async () => {
  const megabyte = deflateRawSync(Buffer.alloc(2 ** 20), { finishFlush: constants.Z_FULL_FLUSH });
  const bomb = new Blob(Array(4000).fill(megabyte));
  const slice = vi.spyOn(bomb, "slice");
  const reader = inflate(bomb, 2 ** 32).getReader();

  await reader.read();
  await reader.cancel();

  expect(slice.mock.calls).toEqual([[0, 16_384]]);
});
