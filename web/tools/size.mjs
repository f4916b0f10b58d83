// @ts-check
// Prints the size of each page's JavaScript, and fails above the budget, as site.mjs does: `npm run size`.
import { readFileSync } from "node:fs";
import { brotliCompressSync } from "node:zlib";
import { build } from "./build.mjs";
import { checkBudget } from "./site/budget.mjs";

const dist = new URL("../dist/", import.meta.url);
const pages = checkBudget(build(), (name) => brotliCompressSync(readFileSync(new URL(name, dist))).length);
for (const { isOver, text } of pages) {
  console.log(`${isOver ? "TOO LARGE" : "ok"}  ${text}`);
}
process.exitCode = pages.some(({ isOver }) => isOver) ? 1 : 0;
