// Browser tests of loading pictures over a slow line, on a running platform.
import type { Page, Request } from "playwright-core";
import { expect, it } from "vitest";
import { journeyOnPlatform } from "../journeys/harness";
import { watchLayoutShifts } from "../journeys/layout-checks";
import { PHONE, slowDown } from "../launch-browser.mjs";

const { open } = journeyOnPlatform();

const NAMES = ["The old crane", "Its broken arm", "The rails", "The new crane", "The view from above", "The map"];
const FIRST = "The crane at the old pier has stood still since May.";
const REASONS = "Whoever wants to load a boat there has to bring a crane of their own, and pays for the day. ".repeat(
  25,
);

/** Pictures with about as much detail as photographs, drawn by the browser. */
function photographs(page: Page, names: string[]): Promise<{ name: string; bytes: string }[]> {
  return page.evaluate(
    (all) =>
      Promise.all(
        all.map(async (name, nth) => {
          const canvas = Object.assign(document.createElement("canvas"), { width: 1800, height: 2400 });
          const pen = canvas.getContext("2d") as CanvasRenderingContext2D;
          for (let spot = 0; spot < 6000; spot++) {
            pen.fillStyle = `hsl(${(spot * 7 + nth * 50) % 360} 40% ${20 + (spot % 60)}% / 60%)`;
            pen.fillRect((spot * 397) % 1800, (spot * 211) % 2400, 20 + (spot % 90), 10 + (spot % 70));
          }
          const address = canvas.toDataURL("image/jpeg", 0.9);
          return { name, bytes: address.slice(address.indexOf(",") + 1) };
        }),
      ),
    names,
  );
}

/** The Markdown of the pictures, which only the first test uploads. */
let pictures: string | undefined;

async function upload(author: Page): Promise<string> {
  for (const { name, bytes } of await photographs(author, NAMES)) {
    const [dialog] = await Promise.all([
      author.waitForEvent("filechooser"),
      author.getByRole("button", { name: "Add pictures or documents" }).click(),
    ]);
    await dialog.setFiles({ name: `${name}.jpg`, mimeType: "image/jpeg", buffer: Buffer.from(bytes, "base64") });
    await author.getByLabel("What does the picture show?").fill(name);
    await author.getByRole("button", { name: "Put it into the text" }).click();
    await expect.poll(() => author.getByLabel("Text (optional)").inputValue(), { timeout: 20_000 }).toContain(name);
  }
  return author.getByLabel("Text (optional)").inputValue();
}

/** Publishes a proposal whose text ends with six pictures, and returns its path. */
async function publish(words: string): Promise<string> {
  const author = await open("/write?space=harbour", { as: "jonas" });
  const title = `Replace the crane at the old pier (${Date.now().toString(36)})`;
  await author.getByLabel("Question").fill(title);
  pictures ??= await upload(author);
  await author.getByLabel("Text (optional)").fill(`${words}\n\n${pictures}`);

  await author.getByRole("button", { name: "Publish", exact: true }).click();
  await author.getByRole("heading", { name: title, level: 1 }).waitFor();
  return new URL(author.url()).pathname;
}

interface Log {
  /** The addresses of the pictures that were asked for, in turn. */
  asked: string[];
  /** And of those that have come. */
  come: string[];
  /** How many were asked for when the first one had come. */
  askedAtFirst?: number;
  /** All unfinished requests, except streams. */
  pending: Set<Request>;
}

/** Opens a page on a phone with a slow line. */
async function visit(path: string): Promise<{ page: Page; log: Log }> {
  const log: Log = { asked: [], come: [], pending: new Set() };
  const before = async (page: Page) => {
    page.on("request", (request) => request.url().includes("/images/") && log.asked.push(request.url()));
    page.on("request", (request) => request.url().endsWith("/stream") || log.pending.add(request));
    page.on("requestfailed", (request) => log.pending.delete(request));
    page.on("requestfinished", (request) => {
      log.pending.delete(request);
      if (request.url().includes("/images/") && log.come.push(request.url()) === 1) {
        log.askedAtFirst = log.asked.length;
      }
    });
    await slowDown(page);
    await watchLayoutShifts(page);
  };
  const page = await open(path, { ...PHONE, before });
  await page.getByText(FIRST).waitFor();
  return { page, log };
}

/** How far the page has jumped since the last call. */
function takeJumps(page: Page): Promise<number> {
  return page.evaluate(async () => {
    for (let frame = 0; frame < 3; frame++) {
      await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
    }
    const jumped = Reflect.get(window, "jumped");
    Object.assign(window, { jumped: 0 });
    return jumped;
  });
}

it("shows six pictures on a phone with a slow line, each when people come near it", async () => {
  const { page, log } = await visit(await publish(`${FIRST}\n\n${REASONS}`));
  // The stream of the count stays open, so the network is never idle.
  await page.getByRole("link", { name: "Sign in to vote" }).waitFor();
  await expect.poll(() => [...log.pending].map((request) => request.url())).toEqual([]);
  const atFirst = new Set(log.asked).size;
  const whileLoading = await takeJumps(page);
  await page.getByRole("button", { name: "Read more" }).click();
  // Unfolding moves the ballot down, as the reader has asked.
  await takeJumps(page);

  for (const name of NAMES) {
    const picture = page.getByRole("img", { name });
    await picture.scrollIntoViewIfNeeded();
    await expect
      .poll(() => picture.evaluate((image) => (image as HTMLImageElement).naturalWidth), { timeout: 20_000 })
      .toBeGreaterThan(0);
  }
  expect(atFirst).toBeLessThan(NAMES.length);
  // As wide as the phone needs it, and none in two sizes.
  expect([...new Set(log.asked)].filter((address) => /-800(\.|$)/.test(new URL(address).pathname))).toHaveLength(
    NAMES.length,
  );
  expect(whileLoading + (await takeJumps(page))).toBeLessThan(0.1);
});

it("loads the picture in view before the others", async () => {
  const { page, log } = await visit(await publish(FIRST));
  await page.getByRole("button", { name: "Read more" }).click();
  await expect.poll(() => log.come.length, { timeout: 20_000 }).toBeGreaterThan(1);
  expect(log.askedAtFirst).toBe(1);
  const first = page.getByRole("img", { name: NAMES[0] as string });
  expect(await first.evaluate((image) => (image as HTMLImageElement).currentSrc)).toBe(log.come[0]);
});
