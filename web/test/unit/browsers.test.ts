// Tests the compatibility check behind `npm run browsers`.
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { beforeAll, expect, it } from "vitest";
import { check } from "../../tools/browsers/check.mjs";
import { BROWSERS } from "../../tools/browsers/support.mjs";

const pathOf = (file: string) => fileURLToPath(new URL(`../../${file}`, import.meta.url));

/** The kind of file, its text, and how the name of the missing feature ends. */
const REFUSED = [
  ["ts", "/(?<=.)a/", "lookbehind_assertion"],
  ["ts", 'new RegExp("(?<!a)" + name)', "lookbehind_assertion"],
  ["ts", "/[a--b]/v", "unicodeSets"],
  ["ts", "/(?i:a)b/", "modifier"],
  ["ts", "/(?<a>1)|(?<a>2)/", "duplicate_named_capturing_groups"],
  ["ts", 'if (URL.canParse("/")) {}', "URL.canParse_static"],
  ["ts", 'URL["parse"]("/")', "URL.parse_static"],
  ["ts", "const { groupBy } = Object", "Object.groupBy"],
  ["ts", "AbortSignal.timeout(1)", "AbortSignal.timeout_static"],
  ["ts", "(all: readonly number[]) => all.toSorted()", "Array.toSorted"],
  ["ts", "new Map().keys().map(String)", "Iterator.map"],
  ["ts", "new Uint8Array().toReversed()", "TypedArray.toReversed"],
  ["ts", "new URLSearchParams().size === 0", "URLSearchParams.size"],
  ["ts", 'document.querySelector("a")?.checkVisibility()', "Element.checkVisibility"],
  ["ts", "requestIdleCallback(() => {})", "Window.requestIdleCallback"],
  ["ts", 'new DecompressionStream("gzip")', "api.DecompressionStream"],
  ["ts", 'new Intl.Segmenter("en")', "Intl.Segmenter"],
  ["ts", 'document.addEventListener("scrollend", () => {})', "scrollend_event"],
  ["ts", 'createImageBitmap(new Blob(), { imageOrientation: "from-image" })', "from-image"],
  ["ts", 'fetch("/", { priority: "high" })', "priority"],
  ["ts", 'new Intl.NumberFormat("en", { roundingMode: "floor" })', "options_roundingMode_parameter"],
  [
    "ts",
    'import { intlFormatter } from "./i18n/intl-cache"; intlFormatter("NumberFormat", { useGrouping: "min2" })',
    "string_values",
  ],
  ["ts", 'new Intl.NumberFormat().format("0.5")', "string_decimal"],
  ["ts", "crypto.randomUUID()", "Crypto.randomUUID"],
  ["ts", 'navigator.clipboard.writeText("")', "Navigator.clipboard"],
  ["ts", 'caches.open("a")', "caches"],
  ["ts", '// compat api.URL.canParse_static: why.\nURL.canParse("a");\nURL.canParse("b")', "canParse_static"],
  ["ts", "// compat api.URL.canParse_static: nothing uses it.\n1", "canParse_static"],
  ["tsx", '<div popover="auto" />', "popover"],
  ["js", "(all) => all.toSpliced(1)", "Array.toSpliced"],
  ["html", '<p>\n<script>URL.canParse("/")</script>', "canParse_static"],
  ["html", "<script>class A { static {} }</script>", "syntax"],
  ["css", "a:has(b) { color: red }", "selectors.has"],
  ["css", "@container (width > 1em) { a { color: red } }", "at-rules.container"],
  ["css", "a { --b: color-mix(in srgb, red, currentcolor) }", "color-mix"],
  ["css", "a { height: 1em; height: calc(var(--b) * 1lh) }", "length.lh"],
  ["css", "a { grid-template-columns: subgrid }", "subgrid"],
  ["css", "a { content-visibility: auto }", "content-visibility"],
];

const ACCEPTED = [
  ["ts", "/(?<name>a)(?=b)\\p{L}/u"],
  ["ts", 'JSON.parse("1"); new Map().size; [1].map(String).at(-1)'],
  ["ts", "const URL = { canParse: () => true }; URL.canParse()"],
  ["ts", 'URL.canParse?.("/")'],
  ["ts", 'if (typeof requestIdleCallback === "function") { requestIdleCallback(() => {}) }'],
  ["ts", '"share" in navigator && navigator.share({})'],
  ["ts", "// compat api.Crypto.randomUUID: why.\nconst id = () => {\n  return crypto.randomUUID();\n}"],
  ["html", '<script type="application/json">{"a": "(?<=b)"}</script>'],
  ["css", "@supports selector(:has(a)) { a:has(b) { color: red } }"],
  ["css", "a { height: 1.5em; height: 1lh; user-select: none; & b { color: red } }"],
  ["css", "/* compat css.selectors.has: why. */\na:has(b),\ni:has(b) {\n  color: red;\n}"],
];

const EXAMPLES = [...REFUSED, ...ACCEPTED];
const fileOf = (code: string) => {
  const index = EXAMPLES.findIndex((example) => example[1] === code);
  return pathOf(`src/example-${index}.${EXAMPLES[index][0]}`);
};

let findings: { file: string; feature: string }[];
const featuresOf = (code: string) =>
  findings.filter(({ file }) => file.startsWith(fileOf(code))).map(({ feature }) => feature);

beforeAll(async () => {
  const asModule = (kind: string, code: string) => (/[jt]s/.test(kind) ? `${code};\nexport {};` : code);
  findings = await check(new Map(EXAMPLES.map(([kind, code]) => [fileOf(code), asModule(kind, code)])));
});

it.each(REFUSED)("refuses in %s: %s", (_, code, feature) => {
  expect(featuresOf(code)).toEqual([expect.stringMatching(`${feature}$`)]);
});

it.each(ACCEPTED)("accepts in %s: %s", (_, code) => {
  expect(featuresOf(code)).toEqual([]);
});

it("stops the bundler at a lookbehind, so that the build of the jar fails too", () => {
  const options = readFileSync(pathOf("esbuild.args"), "utf8").match(/^--(target|supported|log-override).*/gm);

  const { status, stderr } = spawnSync(pathOf("node_modules/.bin/esbuild"), options, { input: "/(?<=a)b/.test(c)" });

  expect([status, String(stderr)]).toEqual([1, expect.stringContaining("Lookbehind")]);
});

it("checks the browsers that the manual names", () => {
  const rows = readFileSync(pathOf("../docs/browsers.md"), "utf8").matchAll(/^\| ([\w ]+) \| ([\d.]+) \|/gm);

  expect([...rows].map(([, name, version]) => ({ name, version }))).toEqual(
    BROWSERS.map(({ name, version }) => ({ name, version })),
  );
});
