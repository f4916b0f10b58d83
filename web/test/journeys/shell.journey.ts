// Browser tests of what all pages share, such as the sign-in dialog.
import { expect, it } from "vitest";
import { expectAccessible, journey } from "./harness";

const { open } = journey();
const PASSWORD = "seven gulls on a quiet pier";

it("signs in over the page, by keyboard alone", async () => {
  const page = await open("/");
  await page.getByRole("link", { name: "Sign in" }).focus();
  await page.keyboard.press("Enter");
  const dialog = page.getByRole("dialog", { name: "Sign in" });
  await dialog.waitFor();
  await expectAccessible(page);

  await page.keyboard.type("ada@example.org");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await dialog.getByLabel("Password").waitFor();
  await page.keyboard.type("wrong");
  await page.keyboard.press("Enter");
  await dialog.getByText("The e-mail address or the password is wrong.").waitFor();
  expect(await dialog.getByLabel("E-mail address").inputValue()).toBe("ada@example.org");
  await expectAccessible(page);

  await dialog.getByLabel("Password").fill(PASSWORD);
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { name: "Your votes" }).waitFor();
  expect(await page.getByRole("dialog").count()).toBe(0);
});

it("lists what is missing, with links to the fields", async () => {
  const page = await open("/");
  await page.getByRole("link", { name: "Sign in" }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("button", { name: "Use password" }).click();
  await dialog.getByRole("button", { name: "Sign in" }).click();

  await dialog.getByRole("link", { name: "Password: Please fill this in." }).click();

  await expect
    .poll(() => dialog.getByLabel("Password").evaluate((field) => field === document.activeElement))
    .toBe(true);
  await expectAccessible(page);
});

it("asks for the second factor", async () => {
  const page = await open("/");
  await page.getByRole("link", { name: "Sign in" }).click();
  await page.getByLabel("E-mail address").fill("grace@example.org");
  await page.getByRole("button", { name: "Use password" }).click();
  await page.getByLabel("Password").fill(PASSWORD);
  await page.keyboard.press("Enter");

  await page.getByRole("dialog", { name: "One more step" }).waitFor();
  await expectAccessible(page);
  await page.getByLabel("Code from your app").fill("123 456");
  await page.keyboard.press("Enter");

  await page.getByRole("heading", { name: "Your votes" }).waitFor();
});

it("signs in with a provider, and goes on where it began", async () => {
  const page = await open("/spaces");
  await page.getByRole("link", { name: "Sign in", exact: true }).click();

  await page.getByRole("button", { name: "Use Harbour ID" }).click();

  await page.getByRole("button", { name: "Mei Tanaka: your menu" }).waitFor();
  expect(new URL(page.url()).pathname).toBe("/spaces");
});

it("says what to do if the provider did not sign anybody in", async () => {
  const page = await open("/signing-in");
  await page.getByRole("heading", { name: "You are not signed in" }).waitFor();
  await expectAccessible(page);
});

it("stays signed in after a reload, and signs out in all tabs", async () => {
  const page = await open("/", { as: "ada" });
  await page.reload();
  const other = await page.context().newPage();
  await other.goto("/");
  await other.getByText("Waiting for your vote").first().waitFor();

  await page.getByRole("button", { name: "Ada Okafor: your menu" }).click();
  await expectAccessible(page);
  await page.getByRole("button", { name: "Sign out" }).click();

  await page.getByText("You are signed out.").waitFor();
  await other.getByRole("link", { name: "Sign in" }).waitFor();
  expect(await other.evaluate(() => localStorage.getItem("account"))).toBeNull();
});

it("changes language and colours, and remembers both", async () => {
  const page = await open("/");
  await page.getByRole("button", { name: "Language and colours" }).click();
  await page.getByRole("button", { name: "العربية" }).click();
  await page.getByRole("heading", { name: "من يقرر هنا" }).waitFor();
  await page.getByRole("button", { name: "اللغة والألوان" }).click();
  await page.getByRole("button", { name: "داكن" }).click();

  await page.reload();

  await page.getByRole("heading", { name: "من يقرر هنا" }).waitFor();
  expect(await page.locator("html").getAttribute("data-theme")).toBe("dark");
  await expectAccessible(page);
});

it("moves the focus to the heading of the next page, and back", async () => {
  const page = await open("/nowhere");
  await page.getByRole("heading", { name: "There is nothing here" }).waitFor();
  await expectAccessible(page);

  await page.getByRole("link", { name: "To the start page" }).click();
  await page.getByRole("heading", { name: "Decide together, and see that it was fair" }).waitFor();
  await expect.poll(() => page.evaluate(() => document.activeElement?.tagName)).toBe("H1");

  await page.goBack();
  await page.getByRole("heading", { name: "There is nothing here" }).waitFor();
});

it("keeps the page, and what was typed, when a link leads to a place on it", async () => {
  const page = await open("/write?space=harbour", { as: "ada" });
  await page.getByLabel("Question").fill("Trees");

  await page.locator("a.skip").focus();
  await page.keyboard.press("Enter");

  await page.waitForURL(/#main$/);
  await expect.poll(() => page.evaluate(() => document.activeElement?.id)).toBe("main");
  expect(await page.getByLabel("Question").inputValue()).toBe("Trees");
});

it.each([undefined, "ada"])("can be read without a connection (%s)", async (as) => {
  const page = await open("/", { ...(as && { as }), serviceWorkers: "allow" });
  await page.evaluate(() => navigator.serviceWorker.ready);
  // The worker sees the requests of the second visit.
  await page.reload();
  await page.locator(".vote-card, .space-card").first().waitFor();
  await page.context().setOffline(true);
  await page.reload();

  await page.getByText("You are offline.").waitFor();
  await page.getByText("Last updated just now.").waitFor();
  await page.locator(".vote-card, .space-card").first().waitFor();
  await expectAccessible(page);
});
