// Lists of contracts and pages for tools and tests. They are read from the sources, so that none can be forgotten.
import { readdirSync, readFileSync } from "node:fs";
import { parse } from "yaml";

const contracts = new URL("../../contracts/openapi/", import.meta.url);

/** `gateway`, `media-service`, … */
export const CONTRACT_NAMES = readdirSync(contracts)
  .flatMap((file) => /^(.*)\.yaml$/.exec(file)?.[1] ?? [])
  .sort();

export function readContract(name) {
  return parse(readFileSync(new URL(`${name}.yaml`, contracts), "utf8"));
}

/** The path of every route in `main.tsx`, such as `/s/:slug`. */
export function pagePaths() {
  const main = readFileSync(new URL("../src/main.tsx", import.meta.url), "utf8");
  return [...main.matchAll(/\bpath: "([^"]+)"/g)].map(([, path]) => path);
}
