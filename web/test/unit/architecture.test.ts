// Checks that the imports in `src/` run one way.
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, it } from "vitest";

type Import = readonly [from: string, to: string];

const source = new URL("../../src/", import.meta.url);
const files = readdirSync(source, { recursive: true, encoding: "utf8" })
  .filter((file) => /\.tsx?$/.test(file))
  .map((file) => ({ name: file.replace(/\.tsx?$/, ""), text: readFileSync(new URL(file, source), "utf8") }));

const importsBy = (pattern: RegExp) =>
  files.flatMap(({ name, text }) =>
    [...text.matchAll(pattern)].map(([, path = ""]): Import => [name, join(dirname(name), path)]),
  );

/** The folder or file at the top of `src/`. The generated types import nothing, and count as a folder of their own. */
const topOf = (name: string) => (name.startsWith("api/contracts/") ? "api/contracts" : name.replace(/\/.*/, ""));

const staticImports = importsBy(/^(?:import|export) (?:[^;"]* from )?"(\.[^"]+)";/gm);
const allImports = [...staticImports, ...importsBy(/\bimport\("(\.[^"]+)"\)/g)];
const folderImports = allImports
  .map(([from, to]): Import => [topOf(from), topOf(to)])
  .filter(([from, to]) => from !== to);

function cyclesIn(imports: readonly Import[]): string[] {
  const visited = new Set<string>();
  const visit = (name: string, path: string[]): string[] => {
    if (path.includes(name)) {
      return [[...path.slice(path.indexOf(name)), name].join(" > ")];
    }
    if (visited.has(name)) {
      return [];
    }
    visited.add(name);
    return imports.filter(([from]) => from === name).flatMap(([, to]) => visit(to, [...path, name]));
  };
  return [...new Set(imports.flatMap(([from]) => visit(from, [])))];
}

it("has no cycle between files, not even of types or lazy imports", () => {
  expect(cyclesIn(staticImports)).toEqual([]);
  // A file in pages/chunks has no code. It only tells the bundler which modules belong together.
  expect(cyclesIn(allImports.filter(([from]) => !from.startsWith("pages/chunks/")))).toEqual([]);
});

it("has no cycle between folders, not even of lazy imports", () => {
  expect(cyclesIn(folderImports)).toEqual([]);
});

it("notices an import that closes a cycle", () => {
  expect(cyclesIn([...staticImports, ["crypto/sha256", "audit/recount"]])).not.toEqual([]);
  expect(cyclesIn([...folderImports, ["count", "audit"]])).not.toEqual([]);
});

it.each([
  ["api", "components"],
  ["components", "api"],
  ["components", "api/contracts"],
  ["secret", "components"],
])("keeps %s from importing %s", (from, to) => {
  expect(folderImports).not.toContainEqual([from, to]);
});

it("calls fetch only in api/, before the app starts, and in the worker", () => {
  const callers = files.filter(({ text }) => /\bfetch\(/.test(text)).map(({ name }) => topOf(name));

  expect(new Set(callers)).toEqual(new Set(["api", "early", "worker"]));
});

const filesWith = (pattern: RegExp) =>
  files
    .filter(({ name, text }) => !name.startsWith("api/contracts/") && pattern.test(text))
    .map(({ name }) => name)
    .sort();

// A device signs, encrypts and decrypts only what it has computed itself. A further caller needs a row in
// docs/formats/trust.md, and a test like those in test/unit/wallet.
it("lets only the modules that build a message ask a wallet to sign", () => {
  const found = importsBy(/(?:from |import ?\(?)"(\.[^"]+)"/g).filter(([, to]) => to === "wallet/signing");

  expect(found.map(([from]) => from).sort()).toEqual(["wallet/sign-ballot", "wallet/sign-in", "wallet/token-calls"]);
});

it.each([
  [/"(personal_|eth_sign|eth_send|eth_decrypt|wallet_(?!switchEthereumChain"))/, ["wallet/signing"]],
  [/\.request\(\{/, ["wallet/provider"]],
  [/"@safe-global\//, ["wallet/safe/safe-sdk"]],
  [/\bconnectSafe\(/, ["wallet/discovery", "wallet/safe/safe-sdk"]],
  [/\bnavigator\.credentials\b/, ["api/account/webauthn"]],
  [/\bprepareEncryption\(/, ["pages/proposal/vote/secret/voter", "secret/ballot"]],
  [/\bmakeDecryption\(/, ["secret/decryption", "trustee/open-totals"]],
])("has %s only in %j", (pattern, names) => {
  expect(filesWith(pattern)).toEqual(names);
});

it("calls a wallet only in wallet/", () => {
  expect(new Set(filesWith(/\.provider\b|\brequestHex\b/).map(topOf))).toEqual(new Set(["wallet"]));
});

describe("the ordinary files of the pages of a proposal and a space", () => {
  const KIND_FOLDERS = /\/(meeting|token)\/|^wallet\/|^connected\/(meeting|token)-/;
  /** The verifier in audit/ shows what an archive holds, and has no proposal from which to choose a kind. */
  const PAGES = /^(pages\/(proposal(?!\/audit\/)|space)|results|components\/list)\/|^connected\/vote-card$/;
  /** Reading or destructuring the fields that tell the kind. Keys of messages, such as "turnout.token", are not. */
  const ASKS_FOR_KIND = /(?<!["`][\w.-]*)\.(token|meeting)\b|[{,]\s+(token|meeting)\s*[,:}]/;
  const isOrdinary = (name: string) => PAGES.test(name) && !KIND_FOLDERS.test(name);
  const CHOOSERS = ["pages/proposal/kind/vote-kinds", "pages/space/kind/entry-kinds", "pages/space/kind/space-kinds"];

  it("import the parts of meetings and tokens only where a kind is chosen", () => {
    const importers = allImports.filter(([from, to]) => isOrdinary(from) && KIND_FOLDERS.test(to));

    expect([...new Set(importers.map(([from]) => from))].sort()).toEqual(CHOOSERS);
  });

  it("ask for the kind only there", () => {
    // The turnout is a page of its own. Choosing a kind would cost it further requests for two sentences.
    const others = ["pages/proposal/turnout/turnout", "results/result-kinds"];

    expect(filesWith(ASKS_FOR_KIND).filter(isOrdinary)).toEqual([...CHOOSERS, ...others].sort());
  });
});
