// Tests that the site ships the licence of each library in its bundle.
import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { dependencies } from "../../../package.json";

const root = new URL("../../../", import.meta.url);
const wordsOf = (path: string) => readFileSync(new URL(path, root), "utf8").trim().replace(/\s+/g, " ");

/** For packages without a licence file: the start of the one in their repository. */
const UNPACKED: Record<string, string> = {
  "@safe-global/safe-apps-sdk":
    "MIT License Copyright (c) 2018-2023 Safe Ecosystem Foundation Permission is hereby granted",
};

it.each(Object.keys(dependencies).filter((name) => name !== "esbuild"))("has the licence of %s", (name) => {
  const folder = `node_modules/${name}/`;
  const file = readdirSync(new URL(folder, root)).find((one) => /^licen[cs]e/i.test(one));

  expect(wordsOf("public/licenses.txt")).toContain(UNPACKED[name] ?? wordsOf(folder + file));
});
