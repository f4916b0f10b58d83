// @ts-check
// Writes the contents of the jar into target/classes: `npm run site [-- VERSION]`. Maven runs this file.
// It uses neither node_modules/ nor dist/, so tests and `npm ci` can run at the same time.
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { fileURLToPath } from "node:url";
import { build, builtPagePaths, projectVersion } from "./build.mjs";
import { checkBudget } from "./site/budget.mjs";
import { withCompressed } from "./site/compression.mjs";
import { fingerprint, readFolder, readIfPresent, replaceFolder } from "./site/files.mjs";
import { billOfMaterials, prepareWorkspace } from "./site/packages.mjs";

/** @import { Files } from "./site/files.mjs" */

const root = fileURLToPath(new URL("..", import.meta.url));
const workspace = `${root}target/npm/`;
const classes = `${root}target/classes/`;
const stamp = `${classes}site.inputs`;

const VERIFIER = "../tally/target/dao-verify.jar";
const TOOLS = ["tools", "package.json", "package-lock.json", "esbuild.args", "offline.args", "budget.json"];
const SOURCES = ["src", "public", VERIFIER];
/** Only tsc reads these, and `npm run types` may be writing them. */
const GENERATED_TYPES = "src/api/contracts";

/** @param {Iterable<string>} lines */
const sortedList = (lines) => Buffer.from(`${[...lines].sort().join("\n")}\n`);

/** Separates the files for browsers from the source maps, which only the gateway reads to locate errors. */
function readBundle() {
  const built = [...readFolder(`${workspace}dist`)];
  const served = new Map(built.filter(([name]) => name !== "meta.json" && !name.endsWith(".map")));
  const maps = built.filter(([name]) => name.endsWith(".js.map"));
  // A build that only compiles has no jar, and makes no gateway either.
  if (existsSync(root + VERIFIER)) {
    served.set(`downloads/${basename(VERIFIER)}`, readFileSync(root + VERIFIER));
  }
  return { served, sourceMaps: new Map(maps.map(([name, content]) => [basename(name), content])) };
}

/**
 * @param {string} version for the footer
 * @param {Files} previous the last site, whose compressed files are reused
 */
async function buildSite(version, previous) {
  prepareWorkspace(root, workspace);
  const meta = build({ version, workspace });
  const { served, sourceMaps } = readBundle();
  const site = await withCompressed(served, previous);
  const sizes = checkBudget(meta, (name) => (site.get(`${name}.br`) ?? site.get(name))?.length ?? Infinity);
  const tooLarge = sizes.filter(({ isOver }) => isOver).map(({ text }) => text);
  if (tooLarge.length > 0) {
    throw new Error(`more JavaScript than budget.json allows: ${tooLarge.join("; ")}`);
  }
  // The gateway cannot list a jar, and keeps metrics only for pages that exist. It serves neither list.
  site.set("files.txt", sortedList(site.keys()));
  site.set("pages.txt", sortedList(builtPagePaths(meta)));
  return { site, sourceMaps, bill: billOfMaterials(workspace, meta) };
}

/** @param {string} version */
async function updateSite(version) {
  const tools = fingerprint(root, TOOLS);
  const inputs = `${tools} ${fingerprint(root, SOURCES, GENERATED_TYPES)} ${version}`;
  const lastInputs = existsSync(`${classes}site/files.txt`) ? readIfPresent(stamp) : "";
  if (inputs === lastInputs) {
    console.log("The web app is up to date.");
    return;
  }
  const previous = lastInputs.startsWith(tools) ? readFolder(`${classes}site`) : new Map();
  const { site, sourceMaps, bill } = await buildSite(version, previous);
  // The stamp exists only beside a complete site.
  rmSync(stamp, { force: true });
  replaceFolder(`${classes}site`, site);
  replaceFolder(`${classes}source-maps`, sourceMaps);
  writeFileSync(`${root}target/sbom-web.json`, JSON.stringify(bill, null, 2));
  writeFileSync(stamp, inputs);
  console.log(`Built the web app: ${site.size} files.`);
}

try {
  await updateSite(process.argv[2] ?? projectVersion());
} catch (error) {
  // ./dao shows the lines of Maven's log that have this prefix.
  console.error(`[ERROR] Failed to build the web app: ${error instanceof Error ? error.message : error}`);
  process.exitCode = 1;
}
