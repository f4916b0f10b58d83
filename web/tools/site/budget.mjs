// @ts-check
// Compares the JavaScript of each page with budget.json.
import { readFileSync } from "node:fs";
import { staticImportsOf } from "../build.mjs";

/** @typedef {{ bytes: number, requests: number }} Limit */

/** @type {{ first: Limit & { files: string[] }, route: Limit }} */
const budget = JSON.parse(readFileSync(new URL("../../budget.json", import.meta.url), "utf8"));

/**
 * Measures all that the start page loads, and what each other page loads in addition.
 *
 * @param {import("esbuild").Metafile} meta
 * @param {(name: string) => number} brotliSize of a file such as `assets/main-X.js`; called once for each
 * @returns {{ isOver: boolean, text: string }[]}
 */
export function checkBudget(meta, brotliSize) {
  const outputs = new Map(Object.entries(meta.outputs).map(([file, { entryPoint = "" }]) => [entryPoint, file]));
  /** @type {Map<string, number>} */
  const sizes = new Map();

  /** @type {(source: string) => string[]} */
  const neededBy = (source) => {
    if (!outputs.has(source)) {
      throw new Error(`budget.json names ${source}, but esbuild has made no file of it`);
    }
    return [...staticImportsOf(meta, outputs.get(source))];
  };

  /** @type {(page: string, files: string[], limit: Limit) => { isOver: boolean, text: string }} */
  const measure = (page, files, limit) => {
    let bytes = 0;
    for (const file of files) {
      const size = sizes.get(file) ?? brotliSize(file.replace(/^dist\//, ""));
      sizes.set(file, size);
      bytes += size;
    }
    return {
      isOver: bytes > limit.bytes || files.length > limit.requests,
      text: `${page}: ${bytes} of ${limit.bytes} bytes in ${files.length} of ${limit.requests} files`,
    };
  };

  const first = new Set(budget.first.files.flatMap(neededBy));
  const others = [...outputs.keys()]
    .filter((source) => source.startsWith("src/pages/") && !budget.first.files.includes(source))
    .map((source) => {
      const additional = neededBy(source).filter((file) => !first.has(file));
      return measure(source, additional, budget.route);
    });
  return [measure("first page", [...first], budget.first), ...others];
}
