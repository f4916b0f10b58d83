// The requests of a visit are those that the bench and the load lab send, and a page needs only a few of them.
import { readFileSync } from "node:fs";
import type { Page, Request } from "playwright-core";
import { expect, it } from "vitest";
import { idOf } from "../mock/data.mjs";
import { ApiError } from "../mock/server.mjs";
import { journey } from "./harness";

const { open, mock } = journey();

const SCRIPT: Record<string, string[][]> = JSON.parse(readFileSync("../perf/visits/today.json", "utf8"));
const OPEN = "Open the north quay to swimmers in summer";
const DECIDED = "Plant forty trees along the windward road";
/** High enough for the discussion to be loaded. */
const TALL = { viewport: { width: 1280, height: 6000 } };

/** A request as the script writes it. */
function lineOf(request: Request): string {
  const { pathname, search } = new URL(request.url());
  const path = (pathname + search)
    .replace(/(?<=\/vote-summaries\?)id=.*/, "{votes}")
    .replace(/(?<=\/proposals\/)[\w-]{36}/, "{proposal}")
    .replace(idOf("harbour"), "{space}")
    .replace("/harbour", "/{slug}");
  return `${request.method()} ${path}`;
}

/** An empty tab of a member who has been here before. The app stores the account in its own form at the first refresh. */
async function newTab() {
  const first = await open("/notifications", { as: "ada", ...TALL });
  await first.waitForFunction(() => !localStorage.getItem("account").includes("email"));
  const page = await first.context().newPage();
  await first.close();
  return page;
}

/** Loads the app anew. `expectStep` compares the requests since its last call with a step of the script. */
async function visit(path: string) {
  Object.assign(mock().data, { hasStreams: true });
  const page = await newTab();
  const sent: string[] = [];
  const refused: string[] = [];
  page.on("request", (request) => request.url().includes("/api/") && sent.push(lineOf(request)));
  page.on("response", (response) => response.ok() || refused.push(`${response.status()} ${response.url()}`));
  await page.goto(path);
  const expectStep = async (step: string, isNewTab: boolean) => {
    const lines = SCRIPT[step].flat().filter((line) => !line.startsWith(isNewTab ? "later " : "once "));
    const expected = lines.map((line) => line.replace(/^(once|later) /, "")).sort();
    await expect.poll(() => sent.toSorted(), { message: step, timeout: 30_000 }).toEqual(expected);
    await expect.poll(() => page.locator("main .skeleton-line").count(), { message: step, timeout: 30_000 }).toBe(0);
    // A page from memory is shown before its effects have run, which follow the next frame.
    await page.evaluate(
      () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(done)))),
    );
    expect(sent.splice(0).sort(), step).toEqual(expected);
    expect(refused, step).toEqual([]);
  };
  return { page, expectStep };
}

async function vote(page: Page) {
  await page.getByRole("radio", { name: "For" }).check();
  await page.getByRole("button", { name: "Vote", exact: true }).click();
}

it("sends the requests of perf/visits, and none is refused", async () => {
  const { page, expectStep } = await visit("/");
  const follow = (href: string) => page.locator(`a[href="${href}"]`).first().dispatchEvent("click");
  await expectStep("start", true);

  await page.evaluate(() =>
    document.querySelector("header")?.insertAdjacentHTML("beforeend", "<a href='/s/harbour'></a>"),
  );
  await follow("/s/harbour");
  await expectStep("space", true);
  await follow(`/p/${idOf(OPEN)}`);
  await expectStep("proposal", true);
  await vote(page);
  await expectStep("vote", true);
  await page.getByRole("textbox", { name: "Your comment" }).fill("I swim there.");
  await page.getByRole("button", { name: "Comment", exact: true }).click();
  await expectStep("comment", true);

  await follow("/");
  await expectStep("start", false);
  await follow("/s/harbour");
  await expectStep("space", false);
  await follow(`/p/${idOf(DECIDED)}`);
  await expectStep("result", false);
});

it("sends those of a link in a mail", async () => {
  const { page, expectStep } = await visit(`/p/${idOf(OPEN)}#vote`);

  await expectStep("mail", true);
  await vote(page);
  await page.locator(".next-vote a").waitFor();
  await expectStep("vote", true);
});

it.each(["**/auth/refresh", "**/pages/**", "**/ballot"])("gets through a vote while %s is refused", async (route) => {
  // A call tries three times, so the page has to begin anew by itself.
  let refusals = 4;
  const busy = {
    status: 503,
    headers: { "Retry-After": "1", "Content-Type": "application/problem+json" },
    body: JSON.stringify(new ApiError(503, "unavailable").answer),
  };
  const page = await open(`/p/${idOf(OPEN)}#vote`, {
    as: "ada",
    before: (one) => one.route(route, (call) => (refusals-- > 0 ? call.fulfill(busy) : call.continue())),
  });

  await vote(page);

  await page.locator(".next-vote a").waitFor();
});

it("asks for the ballot by itself if a proxy holds the stream back", async () => {
  Object.assign(mock().data, { hasStreams: true });
  const page = await open(`/p/${idOf(OPEN)}`, { as: "ada", before: (one) => one.route(/\/stream/, () => {}) });

  await expect.poll(() => page.getByRole("radio", { name: "For" }).isVisible(), { timeout: 30_000 }).toBe(true);
});

it("asks for a part by itself if the page lacks it", async () => {
  const withoutComments = (one: Page) =>
    one.route(/\/pages\//, async (route) => {
      const { comments: _, ...parts } = await (await route.fetch()).json();
      await route.fulfill({ json: { ...parts, missing: ["comments"] } });
    });
  const page = await open(`/p/${idOf(OPEN)}`, { as: "ada", ...TALL, before: withoutComments });

  await expect
    .poll(() => page.getByRole("textbox", { name: "Your comment" }).isVisible(), { timeout: 30_000 })
    .toBe(true);
});

it.each([
  ["/", ["start"], (page: Page) => page.getByRole("link", { name: OPEN })],
  ["/s/harbour", ["harbour"], (page: Page) => page.getByRole("link", { name: OPEN })],
  [`/p/${idOf(OPEN)}`, [idOf(OPEN), "stream", "status"], (page: Page) => page.getByRole("radio", { name: "For" })],
  [`/p/${idOf(DECIDED)}`, [idOf(DECIDED), "status"], (page: Page) => page.locator(".vote .card").first()],
])("%s is usable after a refresh and the answers of %j", async (path, needed, part) => {
  const isHeld = ({ pathname }: URL) =>
    pathname.startsWith("/api/") && !["refresh", ...needed].includes(pathname.split("/").at(-1));
  const page = await newTab();
  await page.route(isHeld, () => {});
  await page.goto(path);

  await expect.poll(() => part(page).isVisible(), { timeout: 30_000 }).toBe(true);
});

it("asks for no result while the votes are counted, and shows it before the proposal knows of it", async () => {
  const proposal = mock().data.proposals.find(({ title }) => title === DECIDED);
  const { state } = proposal;
  proposal.state = "TALLYING";
  const asked: string[] = [];
  const before = async (page: Page) => page.on("request", (request) => asked.push(request.url()));
  const page = await open(`/p/${proposal.id}`, { as: "ada", before });
  await page.locator(".vote [role=status]").waitFor();
  expect(asked.filter((url) => url.endsWith("/result"))).toEqual([]);

  await page.route(`**/api/v1/proposals/${proposal.id}`, () => {});
  const result = page.waitForResponse("**/result");
  proposal.state = state;

  expect((await result).status()).toBe(200);
});
