// Tests the steps that make the contents of the jar from a bundle.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import type { Metafile } from "esbuild";
import { expect, it, onTestFinished } from "vitest";
import budget from "../../../budget.json";
import { checkBudget } from "../../../tools/site/budget.mjs";
import { withCompressed } from "../../../tools/site/compression.mjs";
import { type Files, fingerprint, replaceFolder } from "../../../tools/site/files.mjs";

const LONG = "vote ".repeat(100);

const filesOf = (texts: Record<string, string>): Files =>
  new Map(Object.entries(texts).map(([name, text]) => [name, Buffer.from(text)]));

it("compresses only the files that get smaller, and no pictures", async () => {
  const site = await withCompressed(filesOf({ "a.js": LONG, "b.js": "1", "c.png": LONG }), new Map());

  expect([...site.keys()].sort()).toEqual(["a.js", "a.js.br", "a.js.gz", "b.js", "c.png"]);
  expect(String(brotliDecompressSync(site.get("a.js.br") ?? ""))).toBe(LONG);
  expect(String(gunzipSync(site.get("a.js.gz") ?? ""))).toBe(LONG);
});

it("compresses only changed files again", async () => {
  const previous = await withCompressed(filesOf({ same: LONG, changed: LONG, deleted: LONG }), new Map());

  const site = await withCompressed(filesOf({ same: LONG, changed: `${LONG}!` }), previous);

  expect(site.get("same.br")).toBe(previous.get("same.br"));
  expect(String(brotliDecompressSync(site.get("changed.br") ?? ""))).toBe(`${LONG}!`);
  expect(site.has("deleted.br")).toBe(false);
});

it("notices edited, renamed, added and deleted inputs, but no excluded ones", () => {
  const root = mkdtempSync(join(tmpdir(), "site-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const hashOf = (texts: Record<string, string>): string => {
    replaceFolder(join(root, "src"), filesOf(texts));
    return fingerprint(root, ["src"], "src/generated");
  };

  expect(new Set([{ a: "1" }, { a: "2" }, { b: "1" }, { a: "1", "b/c": "" }, {}].map(hashOf)).size).toBe(5);
  expect(hashOf({ a: "1", "generated/b": "2" })).toBe(hashOf({ a: "1" }));
});

it.each([
  [budget.first.bytes, budget.route.bytes, budget.route.requests, [false, false]],
  [budget.first.bytes + 1, 1, 1, [true, false]],
  [1, budget.route.bytes + 1, 1, [false, true]],
  [1, 1, budget.route.requests + 1, [false, true]],
])("judges a start page of %i bytes, and a page with %i more in %i files", (first, more, files, expected) => {
  const meta: Metafile = { inputs: {}, outputs: {} };
  const add = (entryPoint: string, needed: string[]): void => {
    const imports = needed.map((name) => ({ path: `dist/${name}`, kind: "import-statement" as const }));
    meta.outputs[`dist/${entryPoint}`] = { entryPoint, imports, bytes: 0, inputs: {}, exports: [] };
  };
  const chunks = Array.from({ length: files - 1 }, (_, index) => `chunk-${index}`);
  for (const name of [...budget.first.files, ...chunks]) {
    add(name, []);
  }
  add("src/pages/other.tsx", ["src/main.tsx", ...chunks]);
  const sizes: Record<string, number> = { "src/main.tsx": first, "src/pages/other.tsx": more };

  expect(checkBudget(meta, (name) => sizes[name] ?? 0).map(({ isOver }) => isOver)).toEqual(expected);
});
