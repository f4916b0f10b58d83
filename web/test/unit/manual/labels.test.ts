// Holds the pages that the README lists for members and admins to the words of the app and its mails.
import { expect, it } from "vitest";
import { captures, read, repositoryFiles } from "./pages";

const [table = ""] = captures(read("README.md"), /\| members and admins \|(.*?)\n\n/gs);
const pages = captures(table, /\((docs\/[\w-]+\.md)\)/g).filter((file) => file !== "docs/terms.md");
const [replaced = ""] = captures(read("docs/terms.md"), /^\| `en` \| (.+) \|$/gm);
const replacedWords = new RegExp(`\\b(${replaced.replaceAll(", ", "|").replaceAll("…", "\\w*")})\\b`, "gi");

const labels = new Set([
  ...repositoryFiles()
    .filter((file) => /^web\/src\/i18n\/.*\.en\.json$/.test(file))
    .flatMap((file) => Object.values(JSON.parse(read(file)))),
  ...captures(read("notification-service/src/main/resources/phrases/en.properties"), /^[^#=\n]+= *(.*)$/gm),
]);

it("finds the pages", () => {
  expect(pages).toContain("docs/first-decision.md");
});

it.each(pages)("%s uses the app's words", (file) => {
  const prose = read(file)
    .replaceAll(/```.*?```|`.*?`|\]\(.*?\)/gs, "")
    .replaceAll(/\s+/g, " ");
  const unknown = captures(prose, /\*\*(.+?)\*\*/g).filter((label) => !labels.has(label));

  expect(unknown, "bold labels that the app lacks").toEqual([]);
  expect(captures(prose, replacedWords), "words that docs/terms.md replaces").toEqual([]);
});
