// The security headers of the mock against the sources of the platform.
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, it, onTestFinished } from "vitest";
import { startMock } from "../../mock/server.mjs";

const pathOf = (path) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));
const java = (module, file) => readFileSync(pathOf(`../${module}/src/main/java/com/rechain/dao/${file}.java`), "utf8");
const FIXED = java("gateway", "gateway/request/http/ResponseHeaders");
const APP = java("gateway", "gateway/content/site/WebFile");
const UPLOADS = java("media-service", "media/delivery/serving/FileResponses");

/** The text of a constant. */
function constant(source, name) {
  const [, literals] = new RegExp(`\\b${name} =[^"]*((?:"[^"]*"[\\s+]*)+)`).exec(source);
  return [...literals.matchAll(/"([^"]*)"/g)].map(([, text]) => text).join("");
}

/** What `addFixed` adds to every answer. */
function fixedHeaders() {
  const [method] = /void addFixed\([^}]*/.exec(FIXED);
  const pairs = [...method.matchAll(/([A-Z_]+), ([A-Z_]+)\);/g)];
  expect(pairs).toHaveLength(method.split(";").length - 1);
  return Object.fromEntries(pairs.map(([, name, value]) => [constant(FIXED, name), constant(FIXED, value)]));
}

const policy = (source, name) => ({ "Content-Security-Policy": constant(source, name) });
const opener = { [constant(APP, "OPENER_POLICY")]: /set\(OPENER_POLICY, "([^"]+)"\)/.exec(APP)[1] };

// The sources stand in for the site, which is not built for unit tests.
it.each([
  ["a page", "src", () => "/spaces", { ...policy(APP, "POLICY"), ...opener }],
  ["a file of the app", "public", () => "/manifest.webmanifest", policy(APP, "POLICY")],
  ["a drawing", "public", () => "/icons/icon.svg", policy(APP, "SVG_POLICY")],
  ["the API", "src", () => "/api/v1/spaces", {}],
  ["an upload", "src", ({ files }) => `/images/${[...files.keys()][0]}`, policy(UPLOADS, "POLICY")],
])("sends the headers of the platform with %s", async (_, site, path, own) => {
  const mock = await startMock({ site: pathOf(site) });
  onTestFinished(mock.stop);
  const expected = new Headers({ ...fixedHeaders(), ...own });

  const response = await fetch(mock.url + path(mock.data), { headers: { Accept: "text/html" } });

  expect(response.status).toBe(200);
  expect(Object.fromEntries(response.headers)).toMatchObject(Object.fromEntries(expected));
});
