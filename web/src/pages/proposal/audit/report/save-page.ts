// Saves a part of the page as one HTML file that needs no network and runs no script.
import { saveFile } from "../../../../components/file/save-file";

const LEFT_OUT = "[data-no-report], form, button, progress";
const CONTENT_SECURITY_POLICY = "default-src 'none'; style-src 'unsafe-inline'";

/** A copy without controls, and without links, whose URLs can contain an auditor's secret. */
export function copyWithoutControls(part: Element): Element {
  const copy = part.cloneNode(true) as Element;
  for (const control of copy.querySelectorAll(LEFT_OUT)) {
    control.remove();
  }
  for (const link of copy.querySelectorAll("a")) {
    link.replaceWith(...link.childNodes);
  }
  for (const details of copy.querySelectorAll("details")) {
    details.open = true;
    // A section that was never opened has no content yet, only its title.
    if (details.children.length === 1) {
      details.remove();
    }
  }
  return copy;
}

export function savePage(title: string, ...parts: Element[]): void {
  const { lang, dir } = document.documentElement;
  const styles = [...document.styleSheets].flatMap(({ cssRules }) => [...cssRules].map(({ cssText }) => cssText));
  const html = [
    `<!doctype html><html lang="${lang}" dir="${dir || "ltr"}"><head><meta charset="utf-8">`,
    `<meta http-equiv="Content-Security-Policy" content="${CONTENT_SECURITY_POLICY}">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    element("title", title).outerHTML,
    `<style>${styles.join("\n").replaceAll("</", "<\\/")}</style></head><body><main><article class="page narrow saved">`,
    ...[element("h1", title), ...parts].map(({ outerHTML }) => outerHTML),
    "</article></main></body></html>",
  ];
  const name = [...title.replace(/[\p{C}\p{Z}/\\:*?"<>|]+/gu, " ").trim()].slice(0, 100).join("");
  saveFile(new File(html, `${name}.html`, { type: "text/html" }));
}

/** Creates an element. Strings become text nodes and are never parsed as HTML. */
export function element(name: string, ...children: (string | Element)[]): HTMLElement {
  const made = document.createElement(name);
  made.append(...children);
  return made;
}
