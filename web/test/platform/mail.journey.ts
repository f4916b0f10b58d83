import type { Page } from "playwright-core";
import { expect, it } from "vitest";
import { journeyOnPlatform, PASSWORD } from "../journeys/journey";

const { open } = journeyOnPlatform();

const MAILS = "http://127.0.0.1:8190/mails.json";

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

/** The address of the link with this label. notification-service starts last, and may still be starting. */
async function mailedLink(page: Page, address: string, label: string): Promise<string> {
  const link = new RegExp(`${label}:\\s+(http\\S+)`);
  const texts = async () => {
    const { mails } = await (await page.request.get(`${MAILS}?to=${address}`)).json();
    return mails.map((mail: { text: string }) => mail.text).join("\n");
  };
  await expect.poll(texts, { timeout: 240_000, interval: 500 }).toMatch(link);
  return link.exec(await texts())?.[1] ?? "";
}

it("a member follows the mail about a vote to the ballot, and votes", async () => {
  const handle = `mirko-${Date.now().toString(36)}`;
  const email = `${handle}@example.org`;
  const title = "Buy new oars for the club";
  const desk = await open("/");
  const post = async (path: string, data: object, token?: string) => {
    const headers = token ? { Authorization: `Bearer ${token}` } : {};
    const answer = await desk.request.post(`/api/v1${path}`, { data, headers, failOnStatusCode: true });
    return answer.json();
  };
  await post("/auth/register", { email, handle, displayName: "Mirko", password: PASSWORD });
  await desk.goto(await mailedLink(desk, email, "Confirm address"));
  await desk.getByRole("button").first().click();
  await desk.getByRole("heading", { name: "Done" }).waitFor();
  const { accessToken } = await post("/auth/login", { email, password: PASSWORD });
  const space = await post("/spaces", { slug: handle, name: "Rowers" }, accessToken);
  const body = "Four of the old ones have split along the blade, and the regatta is in May.";
  const endsAt = new Date(Date.now() + 3_600_000).toISOString();
  const draft = await post("/proposals", { spaceId: space.id, title, body, system: "basic", endsAt }, accessToken);
  await post(`/proposals/${draft.id}/publish`, {}, accessToken);

  const page = await open(await mailedLink(desk, email, "Vote now"), {
    viewport: { width: 360, height: 740 },
  });

  await page.getByRole("heading", { name: title, level: 1 }).waitFor();
  await page.getByRole("link", { name: "Sign in to vote" }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("E-mail address").fill(email);
  await dialog.getByLabel("Password", { exact: true }).fill(PASSWORD);
  await dialog.getByRole("button", { name: "Sign in", exact: true }).click();
  await page.getByRole("radio", { name: "For" }).check();
  await button(page, "Vote").click();
  await page.getByRole("heading", { name: "Your vote counts" }).waitFor();
}, 600_000);
