// @ts-check
// Reads, writes and hashes whole folders.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

/** @typedef {Map<string, Buffer>} Files The contents of files by their relative paths. */

/**
 * @param {string} root
 * @param {string} path a file or folder, relative to `root`; it may be missing
 * @param {string} [excluded]
 * @returns {string[]}
 */
function listFiles(root, path, excluded) {
  const found = statSync(join(root, path), { throwIfNoEntry: false });
  if (found === undefined || path === excluded) {
    return [];
  }
  if (!found.isDirectory()) {
    return [path];
  }
  return readdirSync(join(root, path))
    .sort()
    .flatMap((name) => listFiles(root, join(path, name), excluded));
}

/** @param {string} file */
export const readIfPresent = (file) => (existsSync(file) ? readFileSync(file, "utf8") : "");

/**
 * @param {string} folder
 * @returns {Files}
 */
export function readFolder(folder) {
  return new Map(listFiles(folder, ".").map((name) => [name, readFileSync(join(folder, name))]));
}

/**
 * @param {string} folder
 * @param {Files} files
 */
export function replaceFolder(folder, files) {
  rmSync(folder, { recursive: true, force: true });
  for (const [name, content] of files) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
}

/**
 * A hash that changes when a file is edited, added, renamed or deleted.
 *
 * @param {string} root
 * @param {string[]} paths files and folders, relative to `root`
 * @param {string} [excluded]
 */
export function fingerprint(root, paths, excluded) {
  const hash = createHash("sha256");
  for (const name of paths.flatMap((path) => listFiles(root, path, excluded))) {
    const content = readFileSync(join(root, name));
    hash.update(`${name}\0${content.length}\0`).update(content);
  }
  return hash.digest("hex");
}
