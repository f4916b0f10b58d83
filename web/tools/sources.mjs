// Lists of contracts and pages for tools and tests. They are read from the sources, so that none can be forgotten.
import { readdirSync, readFileSync } from "node:fs";
import { parse } from "yaml";

const contracts = new URL("../../contracts/openapi/", import.meta.url);

/** `gateway`, `media-service`, … */
export const CONTRACT_NAMES = readdirSync(contracts)
  .flatMap((file) => /^(.*)\.yaml$/.exec(file)?.[1] ?? [])
  .sort();

const parsed = new Map();

/**
 * A copy that the caller may change. Shared responses, parameters and examples are inlined. Open enums become closed
 * ones: the app is released with the services, so its types and its mock know every value.
 */
export function readContract(name) {
  parsed.set(name, parsed.get(name) ?? parse(readFileSync(new URL(`${name}.yaml`, contracts), "utf8")));
  const { components, ...contract } = parsed.get(name);
  const inline = (_key, value) => {
    if (value?.["x-extensible-enum"]) {
      return { ...value, enum: value["x-extensible-enum"], "x-extensible-enum": undefined };
    }
    const [, kind, component] = /^#\/components\/(?!schemas)(\w+)\/(.+)/.exec(value?.$ref) ?? [];
    return kind ? { ...components[kind][component], ...value, $ref: undefined } : value;
  };
  return JSON.parse(JSON.stringify({ ...contract, components: { schemas: components.schemas } }, inline));
}

/** The path of every route in `main.tsx`, such as `/s/:slug`. */
export function pagePaths() {
  const main = readFileSync(new URL("../src/main.tsx", import.meta.url), "utf8");
  return [...main.matchAll(/\bpath: "([^"]+)"/g)].map(([, path]) => path);
}
