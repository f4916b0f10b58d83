// Layout checks that axe does not make: sideways scrolling, broken words, inconsistent buttons, and shifts.
import type { Page } from "playwright-core";

/** A weight of a token community. */
export const HUGE_WEIGHT = "1234567890123456789012345";

/** Gives a huge weight to all people of the mock, in their spaces and in their votes. */
export function giveHugeWeights(data): void {
  for (const one of [...data.people, ...[...data.members.values()].flat()]) {
    one.weight = HUGE_WEIGHT;
  }
}

/** What breaks at 360 px with text at 200 %: elements that leave the window, and words cut into pieces of a few letters. */
export async function largeTextDefects(page: Page): Promise<string[]> {
  await page.setViewportSize({ width: 360, height: 740 });
  return page.evaluate(async () => {
    const root = document.documentElement;
    root.style.fontSize = "200%";
    // Pictures measure their room, and draw themselves again.
    for (let frame = 0; frame < 3; frame++) {
      await new Promise(requestAnimationFrame);
    }
    const nameOf = (element: Element) =>
      [element.parentElement, element].map((one) => [one?.localName, ...(one?.classList ?? [])].join(".")).join(" > ");
    const isInside = (element: Element | null, test: (style: CSSStyleDeclaration) => boolean): boolean =>
      element !== null && (test(getComputedStyle(element)) || isInside(element.parentElement, test));
    const flaws = new Set<string>();

    if (root.scrollWidth > innerWidth) {
      const leaves = (element: Element) => {
        const { left, right } = element.getBoundingClientRect();
        return left < -0.5 || right > innerWidth + 0.5;
      };
      const outermost = [...document.body.querySelectorAll("*")]
        .filter((one) => leaves(one) && !leaves(one.parentElement ?? root))
        .filter((one) => !isInside(one.parentElement, ({ overflowX }) => overflowX !== "visible"));
      flaws.add(`${root.scrollWidth} px wide: ${[...new Set(outermost.map(nameOf))].join(", ")}`);
    }

    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const range = document.createRange();
    for (let node = texts.nextNode(); node?.parentElement; node = texts.nextNode()) {
      for (const { 0: word, index } of node.textContent?.matchAll(/\S{2,}/g) ?? []) {
        range.setStart(node, index);
        range.setEnd(node, index + word.length);
        // Letters of two fonts can differ in their tops, but never by this much.
        const tops = [...range.getClientRects()].map(({ top }) => top);
        const lines = tops.filter((top, i) => i === 0 || top - tops[i - 1] > 14).length;
        const isCut = lines > word.split(/[-–/]/).length && word.length / lines < 4;
        if (isCut && !isInside(node.parentElement, ({ clipPath }) => clipPath !== "none")) {
          flaws.add(`${word} has ${lines} lines in ${nameOf(node.parentElement)}`);
        }
      }
    }
    return [...flaws];
  });
}

/** The labels of buttons that stand beside or next after each other and differ in the size of their text. */
export function mixedButtons(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const buttons = [...document.querySelectorAll(".button")].filter((one) => one.checkVisibility());
    const sizeOf = (button: Element) => getComputedStyle(button).fontSize;
    const isNear = (one: Element, other: Element) => {
      const [a, b] = [one.getBoundingClientRect(), other.getBoundingClientRect()];
      return Math.max(a.left - b.right, b.left - a.right, a.top - b.bottom, b.top - a.bottom) <= 16;
    };
    return buttons.flatMap((one, i) =>
      buttons
        .slice(i + 1)
        .filter((other) => isNear(one, other) && sizeOf(one) !== sizeOf(other))
        .map((other) => `${one.textContent} | ${other.textContent}`),
    );
  });
}

/** Adds up the layout shifts of each document that the page loads, in `window.jumped`. */
export async function watchLayoutShifts(page: Page): Promise<void> {
  await page.addInitScript(() => {
    Object.assign(window, { jumped: 0 });
    new PerformanceObserver((list) => {
      for (const entry of list.getEntries() as (PerformanceEntry & { value: number })[]) {
        Object.assign(window, { jumped: Reflect.get(window, "jumped") + entry.value });
      }
    }).observe({ type: "layout-shift", buffered: true });
  });
}

export const layoutShift = (page: Page): Promise<number> => page.evaluate(() => Reflect.get(window, "jumped"));
