// Reads the repository's Markdown as GitHub shows it.
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import { fileURLToPath } from "node:url";
import { marked } from "marked";

const ROOT = fileURLToPath(new URL("../../../../", import.meta.url));

export const read = (file: string): string => readFileSync(ROOT + file, "utf8");
export const render = (markdown: string): string => marked.parse(markdown, { async: false });

export const captures = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map(([, group = ""]) => group);

const GENERATED = /(^|\/)(node_modules|target|\.dao|\.git)$|^(backups|perf\/results|web\/dist)$/;

function filesBelow(folder: string): string[] {
  return readdirSync(ROOT + folder, { withFileTypes: true })
    .filter(({ name }) => !GENERATED.test(folder + name))
    .flatMap((entry) => (entry.isDirectory() ? filesBelow(`${folder}${entry.name}/`) : folder + entry.name));
}

/** Leaves out ignored files: a link to one is dead in a clone. */
export function repositoryFiles(): string[] {
  // Sources from an archive have no repository, and a machine may have no git.
  if (!existsSync(`${ROOT}.git`) || spawnSync("git", ["--version"]).status !== 0) {
    return filesBelow("");
  }
  const options = { cwd: ROOT, encoding: "utf8", maxBuffer: 1 << 26 } as const;
  return execFileSync("git", ["ls-files", "-z", "--cached", "--others", "--exclude-standard"], options)
    .split("\0")
    .filter((file) => file && existsSync(ROOT + file));
}

/** The links and pictures of a page that stay in the repository, with paths from its root. */
export function linksOf(file: string, html: string): { path: string; anchor: string }[] {
  return captures(html, /<(?:a|img)\s[^>]*?(?:href|src)="([^"]*)"/g)
    .filter((link) => !/^[a-z]+:/.test(link))
    .map((link) => {
      const [path, anchor = ""] = decodeURI(link).split("#");
      return { path: path ? posix.join(posix.dirname(file), path).replace(/\/$/, "") : file, anchor };
    });
}

function anchorsOf(html: string): string[] {
  const slugs = captures(html, /<h\d>(.*?)<\/h\d>/gs).map((heading) =>
    heading
      .toLowerCase()
      .replaceAll(/<[^>]*>|&#?\w+;|[^\p{L}\p{N} _-]/gu, "")
      .replaceAll(" ", "-"),
  );
  return slugs.map((slug, index) => {
    const earlier = slugs.slice(0, index).filter((one) => one === slug).length;
    return earlier ? `${slug}-${earlier}` : slug;
  });
}

/** One line for each link whose file, folder or heading is missing. `pages` has the HTML of each Markdown file. */
export function deadLinks(pages: Map<string, string>, files: string[]): string[] {
  const known = new Set(files);
  return [...pages].flatMap(([file, html]) =>
    linksOf(file, html).flatMap(({ path, anchor }) => {
      if (!known.has(path) && !files.some((one) => one.startsWith(`${path}/`))) {
        return `${file}: ${path} does not exist`;
      }
      const target = pages.get(path) ?? pages.get(`${path}/README.md`) ?? "";
      return anchor && !anchorsOf(target).includes(anchor) ? `${file}: ${path} has no heading #${anchor}` : [];
    }),
  );
}
