// @ts-check
// Installs and lists the npm packages of the site: `dependencies` of package.json, without the development tools.
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { fingerprint, readIfPresent } from "./files.mjs";

const MANIFESTS = ["package.json", "package-lock.json", ".npmrc"];
const INSTALL =
  "ci --omit=dev --include=optional --ignore-scripts --prefer-offline --no-audit --no-fund --no-update-notifier --loglevel=error";

/**
 * Gives `workspace` its own node_modules/ and a link to src/. esbuild sees the same paths there as in `root`, and so
 * writes the same files.
 *
 * @param {string} root
 * @param {string} workspace
 */
export function prepareWorkspace(root, workspace) {
  const stamp = join(workspace, "node_modules/.installed");
  // esbuild is a native program.
  const wanted = `${fingerprint(root, MANIFESTS)} ${process.platform} ${process.arch}`;
  if (readIfPresent(stamp) === wanted) {
    return;
  }
  rmSync(workspace, { recursive: true, force: true });
  mkdirSync(workspace, { recursive: true });
  symlinkSync(relative(workspace, join(root, "src")), join(workspace, "src"));
  for (const name of MANIFESTS) {
    copyFileSync(join(root, name), join(workspace, name));
  }
  if (spawnSync("npm", INSTALL.split(" "), { cwd: workspace, stdio: "inherit" }).status !== 0) {
    throw new Error("npm could not install its packages. To use a mirror, set npm_config_registry.");
  }
  writeFileSync(stamp, wanted);
}

/**
 * The packages in the bundle, as CycloneDX. Maven's bill of materials does not have them.
 *
 * @param {string} workspace
 * @param {import("esbuild").Metafile} meta
 */
export function billOfMaterials(workspace, meta) {
  const folders = Object.keys(meta.inputs).flatMap((file) => /.*node_modules\/(@[^/]+\/)?[^/]+/.exec(file)?.[0] ?? []);
  const components = [...new Set(folders)].sort().map((folder) => {
    /** @type {{ name: string, version: string, license: string }} */
    const { name, version, license } = JSON.parse(readFileSync(join(workspace, folder, "package.json"), "utf8"));
    const purl = `pkg:npm/${name.replace("@", "%40")}@${version}`;
    return { type: "library", name, version, purl, licenses: [{ expression: license }] };
  });
  return { bomFormat: "CycloneDX", specVersion: "1.6", version: 1, components };
}
