// Bundles the app into dist/: `npm run build`. site.mjs makes the contents of the jar from the same bundle.
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("..", import.meta.url));

/** @returns {string} */
export const projectVersion = () => /<revision>(.+)<\/revision>/.exec(readFileSync(`${root}../pom.xml`, "utf8"))[1];

/**
 * Writes dist/ and returns esbuild's description of its files. `isDev` adds the pages for developers. `workspace` is
 * the folder that has src/ and node_modules/, and gets dist/.
 *
 * @returns {import("esbuild").Metafile}
 */
export function build({ isDev = false, version = projectVersion(), workspace = root } = {}) {
  const dist = `${workspace}dist`;
  rmSync(dist, { recursive: true, force: true });
  const own = isDev ? ["--sourcemap"] : ["--minify", "--sourcemap=external", "--sources-content=false"];
  const constants = [`--define:DEV=${isDev}`, `--define:VERSION="${version}"`];
  esbuild(workspace, "esbuild.args", [...own, ...constants, "--outdir=dist", "--metafile=dist/meta.json"]);
  cpSync(`${root}public`, dist, { recursive: true });
  const meta = JSON.parse(readFileSync(`${dist}/meta.json`, "utf8"));
  writeIndex(meta, dist);
  writeWorker(meta, dist);
  esbuild(workspace, "offline.args", ["--outdir=dist/offline"]);
  writeOffline(dist);
  return meta;
}

/**
 * @param {string} workspace
 * @param {string} optionsFile
 * @param {string[]} moreOptions
 */
function esbuild(workspace, optionsFile, moreOptions) {
  const options = readFileSync(`${root}${optionsFile}`, "utf8").trim().split("\n");
  // If src/ is a link, its imports must still find the packages of the workspace.
  const all = [...options, ...moreOptions, "--preserve-symlinks"];
  const { status, error } = spawnSync(`${workspace}node_modules/.bin/esbuild`, all, {
    cwd: workspace,
    stdio: "inherit",
  });
  if (status !== 0) {
    throw error ?? new Error("esbuild has reported errors.");
  }
}

/**
 * The paths of the pages in a bundle, such as `/s/:slug`.
 *
 * @param {import("esbuild").Metafile} meta
 */
export const builtPagePaths = (meta) => Object.keys(pageFiles(meta, addressOf(meta, "src/main.tsx")).pages);

/** The file that was made of `source`, as an address. */
function addressOf(meta, source) {
  const [file] = Object.entries(meta.outputs).find(([, output]) => output.entryPoint === source) ?? [];
  return file.replace(/^dist/, "");
}

/** A file and all that it cannot run without. */
export function staticImportsOf(meta, file, all = new Set()) {
  if (!all.has(file)) {
    all.add(file);
    for (const { path, kind } of meta.outputs[file].imports) {
      if (kind === "import-statement") {
        staticImportsOf(meta, path, all);
      }
    }
  }
  return all;
}

function writeIndex(meta, dist) {
  const main = addressOf(meta, "src/main.tsx");
  const preload = [...staticImportsOf(meta, `dist${main}`)]
    .map((file) => file.replace(/^dist/, ""))
    .filter((file) => file !== main)
    .map((file) => `<link rel="modulepreload" href="${file}">`)
    .sort();
  const font = Object.keys(meta.outputs).find((file) => /-latin-wght-.*\.woff2$/.test(file));
  const page = readFileSync(`${root}src/index.html`, "utf8")
    .replace("{font}", font.replace(/^dist/, ""))
    .replace("{preload}", preload.join("\n  "))
    .replace("{pages}", `<script type="application/json" id="pages">${JSON.stringify(pageFiles(meta, main))}</script>`)
    .replace("{early.js}", addressOf(meta, "src/early.ts"))
    .replace("{main.js}", addressOf(meta, "src/main.tsx"))
    .replace("{main.css}", addressOf(meta, "src/styles/main.css"));
  writeFileSync(`${dist}/index.html`, page);
}

/** Which files each page needs, for `early.ts`: else the browser would learn their names one after the other. */
function pageFiles(meta, main) {
  const nameOf = (address) => /([^/]+)\.js$/.exec(address)[1];
  const messages = Object.values(meta.outputs)
    .filter(({ entryPoint }) => entryPoint?.startsWith("src/i18n/"))
    .map(({ entryPoint }) => nameOf(addressOf(meta, entryPoint)))
    .sort();
  const always = staticImportsOf(meta, `dist${main}`);
  const files = [];
  const pages = {};
  const routes = readFileSync(`${root}src/main.tsx`, "utf8").matchAll(
    /\bpath: "(\/[^"]*)",\s*load: \(\) => import\("\.\/([^"]+)"\),\s*messages: \[([^\]]*)\]/g,
  );
  for (const [, path, source, areas] of routes) {
    const [made] = Object.entries(meta.outputs).find(([, { entryPoint }]) => entryPoint === `src/${source}.tsx`) ?? [];
    if (made === undefined) {
      // Only developers have this page.
      continue;
    }
    const own = [...staticImportsOf(meta, made)].filter((file) => !always.has(file));
    files.push(...own.map(nameOf).filter((name) => !files.includes(name)));
    pages[path] = { messages: areas.match(/[\w-]+/g) ?? [], files: own.map((file) => files.indexOf(nameOf(file))) };
  }
  if (Object.keys(pages).length === 0) {
    throw new Error("Found no pages in src/main.tsx");
  }
  return { messages, pages, files };
}

/** The worker needs an address that never changes, and the names of all files. */
function writeWorker(meta, dist) {
  const worker = addressOf(meta, "src/worker.ts");
  const files = Object.keys(meta.outputs)
    .map((file) => file.replace(/^dist/, ""))
    .filter((file) => file !== worker && !file.endsWith(".map"))
    .sort();
  const code = readFileSync(`${dist}${worker}`, "utf8");
  writeFileSync(`${dist}/worker.js`, `const FILES=${JSON.stringify(["/", ...files])};\n${code}`);
  rmSync(`${dist}${worker}`);
}

/** The verifier as one page that works without a network. */
function writeOffline(dist) {
  const made = { style: "main.css", script: "offline.js" };
  const page = readFileSync(`${root}src/offline.html`, "utf8").replace(/\/\* (style|script) \*\//g, (_, name) =>
    readFileSync(`${dist}/offline/${made[name]}`, "utf8"),
  );
  rmSync(`${dist}/offline`, { recursive: true });
  mkdirSync(`${dist}/downloads`);
  writeFileSync(`${dist}/downloads/dao-verify.html`, page);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  build({ isDev: process.argv.includes("--dev") });
}
