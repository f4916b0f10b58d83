// Holds the pages that the index lists for members and admins to the words of the app and its mails.
import { expect, it } from "vitest";
import { captures, read, repositoryFiles } from "./pages";

const [table = ""] = captures(read("docs/README.md"), /\| members and admins \|(.*?)\n\n/gs);
const pages = captures(table, /\(([\w-]+\.md)\)/g)
  .map((file) => `docs/${file}`)
  .filter((file) => file !== "docs/terms.md");
const replaced: string[] = JSON.parse(read("web/test/unit/manual/replaced-words.json")).en;
const replacedWords = new RegExp(`\\b(${replaced.join("|").replaceAll("…", "\\w*")})\\b`, "gi");

const labels = new Set([
  ...repositoryFiles()
    .filter((file) => /^web\/src\/i18n\/.*\.en\.json$/.test(file))
    .flatMap((file) => Object.values(JSON.parse(read(file)))),
  ...captures(read("notification-service/src/main/resources/phrases/en.properties"), /^[^#=\n]+= *(.*)$/gm),
]);

it("finds the pages", () => {
  expect(pages).toContain("docs/first-decision.md");
});

const proseOf = (text: string) => text.replaceAll(/```.*?```|`.*?`|\]\(.*?\)/gs, "").replaceAll(/\s+/g, " ");

/** Pages and sections about tokens say "delegate", as wallets do. */
const withoutTokenTerms = (file: string) =>
  read(file)
    .split(/^(?=## )/m)
    .map((part) =>
      /token|wallet|delegates/i.test(file + part.split("\n")[0]) ? part.replaceAll(/delegat/gi, "") : part,
    )
    .join("");

it.each(pages)("%s uses the app's words", (file) => {
  const prose = proseOf(read(file));
  const unknown = captures(prose, /\*\*(.+?)\*\*/g).filter((label) => !labels.has(label));

  expect(unknown, "bold labels that the app lacks").toEqual([]);
  expect(captures(proseOf(withoutTokenTerms(file)), replacedWords), "words that docs/terms.md replaces").toEqual([]);
});
