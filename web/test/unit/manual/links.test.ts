import { expect, it } from "vitest";
import { deadLinks, linksOf, read, render, repositoryFiles } from "./pages";

const files = repositoryFiles();
const pages = new Map(files.filter((file) => file.endsWith(".md")).map((file) => [file, render(read(file))]));

it("has no dead link, anchor or picture in any Markdown file", () => {
  expect(pages.size).toBeGreaterThan(100);
  expect(deadLinks(pages, files)).toEqual([]);
});

it("links to every page and picture of docs/", () => {
  const linked = new Set(
    [...pages].flatMap(([file, html]) => linksOf(file, html).flatMap(({ path }) => (path === file ? [] : path))),
  );

  expect(files.filter((file) => /^docs\/.*\.(md|png)$/.test(file) && !linked.has(file))).toEqual([]);
});

it.each([
  ["[a](gone.md)", "docs/gone.md does not exist"],
  ["[a](A.md)", "docs/A.md does not exist"],
  ["[a](../sr)", "sr does not exist"],
  ["[a][b]\n\n[b]: gone.md", "docs/gone.md does not exist"],
  ["| a |\n|---|\n| ![two words](gone.png) |", "docs/gone.png does not exist"],
  ['<img width="3" src="gone.png">', "docs/gone.png does not exist"],
  ["# One\n[a](a.md#one-1)", "docs/a.md has no heading #one-1"],
  ["```\n# One\n```\n[a](#one)", "docs/a.md has no heading #one"],
  ["# A voter's `key`\n# A voter's key\n[a](#a-voters-key) [b](#a-voters-key-1)", null],
  ["[a](../src/) [b](https://example.org/gone) `[c](gone.md)`", null],
])("judges %j", (markdown, fault) => {
  const found = deadLinks(new Map([["docs/a.md", render(markdown)]]), ["docs/a.md", "src/b.ts"]);

  expect(found).toEqual(fault ? [`docs/a.md: ${fault}`] : []);
});
