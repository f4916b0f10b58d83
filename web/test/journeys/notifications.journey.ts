// Browser tests of the inbox and the notification settings.
import { describe, expect, it } from "vitest";
import { expectAccessible, journey } from "./harness";

const { open } = journey();

describe("notifications", () => {
  it("are read one by one, or all at once", async () => {
    const page = await open("/notifications", { as: "ada" });
    await page.getByRole("link", { name: "Notifications: 3 new" }).waitFor();
    await page.getByRole("link", { name: "Mei Tanaka mentioned you" }).waitFor();
    await expectAccessible(page);

    await page.getByRole("link", { name: /Reminder:/ }).click();
    await page.getByRole("link", { name: "Notifications: 2 new" }).waitFor();
    await page.goto("/notifications?unread");
    await page.getByRole("button", { name: "Mark all read" }).click();

    await page.getByText("You have read everything").waitFor();
    await page.getByRole("link", { name: "Notifications: 0 new" }).waitFor();
    await expectAccessible(page);
  });

  it.each([
    ["has passed its end", { endsAt: "2020-01-01T00:00:00Z" }],
    ["was canceled", { voteOver: true }],
    ["was opened by other trustees", { kind: "TRUSTEE", variant: "OPEN", voteOver: true }],
  ])("do not ask to vote if the vote %s", async (_, change) => {
    const page = await open("/", { as: "ada" });
    await page.route("**/api/v1/notifications*", async (route) => {
      const json = await (await route.fetch()).json();
      await route.fulfill({ json: { ...json, items: json.items.map((one) => ({ ...one, ...change })) } });
    });

    await page.goto("/notifications");

    await page
      .getByRole("link", { name: /^Voting has ended: / })
      .first()
      .waitFor();
    expect(await page.getByText(/Vote:|Reminder:|Closes /).count()).toBe(0);
  });

  it("name a candidate who has withdrawn, once", async () => {
    const page = await open("/notifications", { as: "ada" });

    await page.getByRole("link", { name: /^Noor Haddad has withdrawn: / }).waitFor();
    expect(await page.getByText("Noor Haddad").count()).toBe(1);
  });

  it.each(["de", "ar"])("fit on the smallest phone in %s", async (locale) => {
    const page = await open("/notifications", { as: "ada", locale, viewport: { width: 320, height: 640 } });
    await page.locator(".news").first().waitFor();
    await expectAccessible(page);

    await page.goto("/notifications/settings");
    await page.locator(".kinds").first().waitFor();
    await expectAccessible(page);
  });

  it("are chosen by kind and space, and the summary has an hour", async () => {
    const page = await open("/notifications/settings", { as: "ada" });
    const replies = page.getByLabel("I get a reply: By mail");
    await replies.selectOption("Never");
    await page.getByLabel("At what time?").selectOption("19");
    await page.getByText("Saved").waitFor();
    await page.getByLabel("For", { exact: true }).selectOption("Harbour Collective");
    const saved = page.waitForResponse(
      (answer) => answer.ok() && /"spaceId":"/.test(answer.request().postData() ?? ""),
    );
    await replies.selectOption("At once");
    await saved;
    await page.getByRole("button", { name: "Same as all spaces" }).waitFor();
    await page.getByText("Saved").waitFor();
    await expectAccessible(page);

    await page.reload();

    await expect.poll(() => replies.inputValue()).toBe("NEVER");
    expect(await page.getByLabel("At what time?").inputValue()).toBe("19");
    await page.getByLabel("For", { exact: true }).selectOption("Harbour Collective");
    expect(await replies.inputValue()).toBe("AT_ONCE");
    await page.getByRole("button", { name: "Same as all spaces" }).click();
    expect(await replies.inputValue()).toBe("NEVER");
  });
});
