// Checks the sources: routes and lazy components load the messages that they use, and links lead to routes.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { pagePaths } from "../../tools/sources.mjs";

const source = fileURLToPath(new URL("../../src/", import.meta.url));
const read = (file: string) => readFileSync(source + file, "utf8");
const all = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, found = ""]) => found);

/** The file that `from` imports as `name`, if it is one of ours. */
function find(from: string, name: string): string {
  const file = join(dirname(from), name);
  return [`${file}.tsx`, `${file}.ts`].find((one) => existsSync(source + one)) ?? "";
}

const imports: Record<string, string[]> = {};

/** A file and all that it cannot run without. */
function needed(file: string, known = new Set<string>()): Set<string> {
  if (file !== "" && !known.has(file)) {
    known.add(file);
    imports[file] ??= all(read(file), /^(?:import|export) (?!type)[^;]*?from "(\.[^"]+)"/gm).map((name) =>
      find(file, name),
    );
    for (const imported of imports[file]) {
      needed(imported, known);
    }
  }
  return known;
}

/** The areas of messages that a file reads as soon as it runs. */
function areasOf(file: string): string[] {
  return [
    ...new Set(
      [...needed(file)].flatMap((one) => all(read(one), /^(?:export )?const \w+ = messages<[^>]*>\("([^"]+)"\)/gm)),
    ),
  ].sort();
}

const ON_EVERY_PAGE = ["common"];
const names = (list: string) => all(list, /"([^"]+)"/g);
const routes = [
  ...read("main.tsx").matchAll(/path: "([^"]+)",\s+load: \(\) => import\("\.\/([^"]+)"\),\s+messages: \[([^\]]*)\]/g),
].map(([, path = "", file = "", messages = ""]) => ({
  path,
  file: find("main.tsx", `./${file}`),
  messages: names(messages),
}));

describe("a page", () => {
  // The build reads the routes by the same pattern.
  it("is written so that these tests find it", () => {
    expect(routes.filter(({ file }) => file !== "").map(({ path }) => path)).toEqual(pagePaths());
  });

  it.each(routes)("at $path loads the messages that it needs, and no others", ({ file, messages }) => {
    expect([...messages].sort()).toEqual(areasOf(file).filter((area) => !ON_EVERY_PAGE.includes(area)));
  });
});

const files = readdirSync(source, { recursive: true, encoding: "utf8" }).filter((file) => /\.tsx?$/.test(file));
/** The comment of `lazy` itself has an example. */
const callers = files.filter((file) => file !== "components/loading/lazy.tsx");
const parts = callers.flatMap((file) =>
  [...read(file).matchAll(/lazy(?:<.*>)?\(\s*\(\) => import\("([^"]+)"\),\s*\[([^\]]*)\]/g)].map(
    ([, name = "", messages = ""]) => ({
      user: file,
      part: find(file, name),
      messages: names(messages),
    }),
  ),
);

it("finds every lazy component", () => {
  const calls = callers.flatMap((file) => all(read(file), /\b(lazy)[<(]/g));

  expect(parts.filter(({ part }) => part !== "")).toHaveLength(calls.length);
});

/** The messages that are loaded when a file runs, for each page, dialog or part that needs it. */
function messagesBefore(file) {
  const isUser = (one) => needed(one).has(file);
  return [
    ...(isUser("shell/app.tsx") ? [ON_EVERY_PAGE] : []),
    ...routes.filter((route) => isUser(route.file)).map(({ messages }) => [...messages, ...ON_EVERY_PAGE]),
    ...parts
      .filter(({ part }) => isUser(part))
      .flatMap(({ user, messages }) => messagesBefore(user).map((before) => [...before, ...messages])),
  ];
}

it.each(parts)("$part has its messages when $user shows it", ({ user, part, messages }) => {
  const known = messagesBefore(user);
  expect(known).not.toEqual([]);
  for (const before of known) {
    expect([...before, ...messages]).toEqual(expect.arrayContaining(areasOf(part)));
  }
});

it("leads from every link to a page", () => {
  /** Pages of the server, places on the same page, and other sites. */
  const others = /^(#|\/docs|\/downloads\/|\w+:|\$\{)/;
  const isSame = (link: string[], path: string[]) =>
    link.length === path.length &&
    link.every((part, i) => part === path[i] || part === "*" || path[i]?.startsWith(":"));
  const lost = files.flatMap((file) =>
    [...read(file).matchAll(/(?:href(?:=|: )|navigate\()\{?(?:"([^"]+)"|`([^`]+)`)/g)]
      .map(([, text = "", template = ""]) => text || template)
      .filter((link) => !others.test(link))
      .map((link) => link.replace(/(?<=\/)\$\{[^}]*\}/g, "*").replace(/[?#$].*/, ""))
      .filter((link) => !routes.some(({ path }) => isSame(link.split("/"), path.split("/"))))
      .map((link) => `${link} in ${file}`),
  );
  expect(lost).toEqual([]);
});

it("reaches the browser's storage only through its guards", () => {
  const unguarded =
    /\b(localStorage|sessionStorage|indexedDB)\b|(?<!unlessBlocked\(\(\) => )\b(caches|navigator\.(locks|serviceWorker))\??\.\w/;

  expect(files.filter((file) => unguarded.test(read(file))).sort()).toEqual(["early.ts", "storage.ts", "worker.ts"]);
  expect(read("early.ts").match(/(try \{\s+return )?\w+Storage\b/g)).toEqual([expect.stringMatching(/^try/)]);
});
