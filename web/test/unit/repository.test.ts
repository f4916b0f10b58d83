// What must stay in step with other files of the repository.
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");

it("has the versions that Maven bundles", () => {
  const { packages } = JSON.parse(read("package-lock.json"));
  for (const [name, version] of Object.entries(JSON.parse(read("package.json")).dependencies)) {
    expect(packages[`node_modules/${name}`].version).toBe(version);
    expect(packages[`node_modules/${name}`].dev).toBeUndefined();
  }
});

it("leaves the pages that a service writes to the service", () => {
  const routes = read("../gateway/src/main/java/com/rechain/dao/gateway/request/route/PublicRoutes.java");
  const served = new RegExp(/SERVER_PATHS =\s*\/(.*)\//.exec(read("src/worker.ts"))?.[1] ?? "nothing");
  const paths = [...routes.matchAll(/"(\/[\w./*-]+)"/g)].flatMap(([, path]) => path ?? []);

  expect(paths.length).toBeGreaterThan(20);
  expect([...paths, "/docs", "/openapi.json", "/health"].filter((path) => !served.test(path))).toEqual([]);
  expect(["/", "/spaces", "/p/1", "/links-of-mine"].filter((path) => served.test(path))).toEqual([]);
});
