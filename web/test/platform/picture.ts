import type { Page } from "playwright-core";

/**
 * Saves the window as a picture of the manual, under `npm run guide` only.
 * `top` selects the element with which the picture begins.
 */
export async function picture(page: Page, name: string, top?: string): Promise<void> {
  const folder = process.env.PICTURES;
  if (!folder) {
    return;
  }
  await page.evaluate(() => document.fonts.ready);
  if (top) {
    const element = page.locator(top).first();
    await element.evaluate((one) => scrollBy(0, one.getBoundingClientRect().top - 6));
  }
  await page.screenshot({ path: `${folder}/${name}.png` });
}
