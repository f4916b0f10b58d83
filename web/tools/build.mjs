// Builds the site for developers, into dist/: `npm run build`. Maven does the same without Node (src/main/java).
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("..", import.meta.url));

/** Writes dist/ and returns esbuild's description of its files. `isDev` adds the pages for developers. */
export function build({ isDev = false } = {}) {
  rmSync(`${root}dist`, { recursive: true, force: true });
  const shared = readFileSync(`${root}esbuild.args`, "utf8").trim().split("\n");
  const own = isDev ? ["--sourcemap"] : ["--minify"];
  const [, version] = /<revision>(.+)<\/revision>/.exec(readFileSync(`${root}../pom.xml`, "utf8"));
  const constants = [`--define:DEV=${isDev}`, `--define:VERSION="${version}"`];
  execFileSync(
    `${root}node_modules/.bin/esbuild`,
    [...shared, ...own, ...constants, "--outdir=dist", "--metafile=dist/meta.json"],
    { cwd: root, stdio: "inherit" },
  );
  cpSync(`${root}public`, `${root}dist`, { recursive: true });
  const meta = JSON.parse(readFileSync(`${root}dist/meta.json`, "utf8"));
  writeIndex(meta);
  writeWorker(meta);
  writeOffline();
  return meta;
}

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

function writeIndex(meta) {
  const main = addressOf(meta, "src/main.tsx");
  const preload = [...staticImportsOf(meta, `dist${main}`)]
    .map((file) => file.replace(/^dist/, ""))
    .filter((file) => file !== main)
    .map((file) => `<link rel="modulepreload" href="${file}">`)
    .sort();
  const page = readFileSync(`${root}src/index.html`, "utf8")
    .replace("{preload}", preload.join("\n  "))
    .replace("{pages}", `<script type="application/json" id="pages">${JSON.stringify(pageFiles(meta, main))}</script>`)
    .replace("{early.js}", addressOf(meta, "src/early.ts"))
    .replace("{main.js}", addressOf(meta, "src/main.tsx"))
    .replace("{main.css}", addressOf(meta, "src/styles/main.css"));
  writeFileSync(`${root}dist/index.html`, page);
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
    pages[path] = { messages: areas.match(/[\w-]+/g), files: own.map((file) => files.indexOf(nameOf(file))) };
  }
  return { messages, pages, files };
}

/** The worker needs an address that never changes, and the names of all files. */
function writeWorker(meta) {
  const worker = addressOf(meta, "src/worker.ts");
  const files = Object.keys(meta.outputs)
    .map((file) => file.replace(/^dist/, ""))
    .filter((file) => file !== worker && !file.endsWith(".map"))
    .sort();
  const code = readFileSync(`${root}dist${worker}`, "utf8");
  writeFileSync(`${root}dist/worker.js`, `const FILES=${JSON.stringify(["/", ...files])};\n${code}`);
  rmSync(`${root}dist${worker}`);
}

/** The verifier as one page that works without a network. */
function writeOffline() {
  const options = readFileSync(`${root}offline.args`, "utf8").trim().split("\n");
  execFileSync(`${root}node_modules/.bin/esbuild`, [...options, "--outdir=dist/offline"], {
    cwd: root,
    stdio: "inherit",
  });
  const made = { style: "main.css", script: "offline.js" };
  const page = readFileSync(`${root}src/offline.html`, "utf8").replace(/\/\* (style|script) \*\//g, (_, name) =>
    readFileSync(`${root}dist/offline/${made[name]}`, "utf8"),
  );
  rmSync(`${root}dist/offline`, { recursive: true });
  mkdirSync(`${root}dist/downloads`);
  writeFileSync(`${root}dist/downloads/dao-verify.html`, page);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  build({ isDev: process.argv.includes("--dev") });
}
