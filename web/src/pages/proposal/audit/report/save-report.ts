// Builds the report of a check from the rendered page, so that both have the same wording.
import { intlFormatter } from "../../../../i18n/intl-cache";
import { messages } from "../../../../i18n/messages";
import { copyWithoutControls, element, savePage } from "./save-page";

const text = messages<typeof import("../../../../i18n/check.en.json")>("check");

/** `space` is a name or an id. Each verdict is followed by the facts in its `data-facts`. */
export function saveReport(shown: Element, title: string, space: string | null): void {
  const copy = copyWithoutControls(shown);
  for (const verdict of copy.querySelectorAll<HTMLElement>("[data-facts]")) {
    verdict.after(namedValues(JSON.parse(verdict.dataset.facts ?? "[]")));
    verdict.removeAttribute("data-facts");
  }
  const head = namedValues([
    [text("report.space"), space],
    [text("report.at"), intlFormatter("DateTimeFormat", { dateStyle: "long", timeStyle: "long" }).format(new Date())],
    [text("report.with"), location.protocol === "file:" ? text("report.offline") : location.origin],
  ]);
  savePage(text("report.title", { title }), head, element("p", text("report.word")), copy);
}

function namedValues(rows: readonly (string | null)[][]): Element {
  const items = rows.flatMap(([name, value]) =>
    name && value ? [element("div", element("dt", name), element("dd", element("bdi", value)))] : [],
  );
  const list = element("dl", ...items);
  list.className = "named-values";
  return list;
}
