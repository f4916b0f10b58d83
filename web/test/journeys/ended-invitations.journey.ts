// Invitations that have ended without an answer, and what an admin can do about them.
import { describe, expect, it } from "vitest";
import { expectAccessible, journey } from "./harness";

const { open, mock } = journey();

describe("an admin", () => {
  it("replaces an invitation by correcting its address, but not to one that is invited", async () => {
    const [marta, treasurer] = mock().data.invitations.filter(({ kind }) => kind === "ADDRESS");
    Object.assign(marta, { state: "PENDING" });
    Object.assign(treasurer, { state: "PENDING" });
    const page = await open("/s/harbour/settings/invitations", { as: "ada", viewport: { width: 360, height: 740 } });
    await page.getByRole("button", { name: `Correct: ${marta.email}` }).click();
    const dialog = page.getByRole("dialog");
    const address = dialog.getByRole("textbox");
    expect(await address.inputValue()).toBe(marta.email);

    await address.fill(treasurer.email);
    await address.press("Enter");
    await dialog.getByText("This address is already invited.").waitFor();
    await expectAccessible(page);
    await page.setViewportSize({ width: 1280, height: 800 });
    expect(await dialog.evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
    const errors = [{ field: "email", rule: "email-form", message: "must be an e-mail address" }];
    const json = { type: "about:blank", title: "Bad", detail: "email", status: 400, code: "malformed-request", errors };
    await page.route(
      "**/correct",
      (route) => route.fulfill({ status: 400, contentType: "application/problem+json", json }),
      { times: 1 },
    );
    await address.fill("marta@example");
    await address.press("Enter");
    await dialog.getByText("This is not an e-mail address.").first().waitFor();
    await address.fill("marta@example.org");
    await address.press("Enter");

    await page.getByRole("button", { name: "Send again to marta@example.org" }).waitFor();
    expect(mock().data.invitations[0]).toMatchObject({ email: "marta@example.org", role: "AUTHOR", weight: "5" });
  });

  it("reads why invitations have ended, and invites again in place of a former admin", async () => {
    const [marta, treasurer] = mock().data.invitations.filter(({ kind }) => kind === "ADDRESS");
    Object.assign(marta, { state: "REVOKED", endReason: "SENDER_LOST_ROLE" });
    Object.assign(treasurer, { state: "REVOKED", endReason: "BANNED" });
    const page = await open("/s/harbour/settings/invitations", { as: "ada", viewport: { width: 360, height: 740 } });

    await page.getByLabel("Show", { exact: true }).selectOption("Taken back or ended");

    await page.getByText("Its sender has lost the right to invite").waitFor();
    await page.getByText("The person was banned").waitFor();
    await expectAccessible(page);
    await page.getByRole("button", { name: /^Invite again/ }).click();
    await page.getByRole("button", { name: "Send again to marta.silva@example.org" }).waitFor();
    expect(mock().data.invitations[0]).toMatchObject({ email: marta.email, role: "AUTHOR", weight: "5" });
  });
});
