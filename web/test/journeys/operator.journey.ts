// Browser tests of the operators' pages.
import type { Page } from "playwright-core";
import { expect, it } from "vitest";
import { expectAccessible, journey } from "./harness";

const { open, mock } = journey();
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

it("an operator suspends an account and restores it", async () => {
  const page = await open("/", { as: "ada" });
  await page.getByRole("button", { name: "Ada Okafor: your menu" }).click();
  await page.getByRole("link", { name: "The platform" }).click();
  await page.getByText("Check the mail server").waitFor();
  await page.getByText("Latest block").waitFor();
  await expectAccessible(page);
  await page.getByRole("link", { name: "Accounts", exact: true }).first().click();
  await page.getByLabel("Handle, e-mail or id").fill("oscar@example.org");
  await page.keyboard.press("Enter");
  await expect.poll(() => page.locator("main tbody tr").count()).toBe(1);
  await button(page, "Actions for Oscar Novak").click();
  await button(page, "Suspend Oscar Novak").click();
  await page.getByLabel("Why?").fill("Sells watches.");
  await expectAccessible(page);
  await page.getByRole("dialog").getByRole("button", { name: "Suspend" }).click();
  await page.getByText("Oscar Novak is suspended.").waitFor();
  await expectAccessible(page);

  await button(page, "Restore Oscar Novak").click();
  await page.getByText("Oscar Novak can sign in again.").waitFor();
});

it("an operator closes, opens and limits a space", async () => {
  const page = await open("/operator/spaces", { as: "ada" });
  await button(page, "Actions for Open Maps Guild").click();
  await button(page, "Close Open Maps Guild").click();
  await page.getByLabel("Why?").fill("Sells watches.");
  await page.getByRole("dialog").getByRole("button", { name: "Close", exact: true }).last().click();
  await page.getByText("Open Maps Guild is closed.").waitFor();
  await expectAccessible(page);
  await button(page, "Open again: Open Maps Guild").click();
  await page.getByText("Open Maps Guild is open again.").waitFor();

  await button(page, "Limits of Open Maps Guild").click();
  await page.getByLabel("Members").fill("500");
  await expectAccessible(page);
  await button(page, "Save").click();
  await page.getByText("The limits hold from now on.").waitFor();
  expect(Reflect.get(mock().data, "limits")).toMatchObject({ version: 2, members: 500 });
});

it("an operator appoints and dismisses others, and reads what was done", async () => {
  const page = await open("/operator/operators", { as: "ada" });
  await button(page, "Appoint an operator").click();
  await page.getByLabel("Handle").fill("nobody");
  await page.getByRole("dialog").getByRole("button", { name: "Appoint an operator" }).click();
  await page.getByText("No account has this handle.").first().waitFor();
  await expectAccessible(page);
  await page.getByLabel("Handle").fill("@wren");
  await page.getByRole("dialog").getByRole("button", { name: "Appoint an operator" }).click();
  await button(page, "Dismiss Wren Gallagher").click();
  await page.getByRole("dialog").getByRole("button", { name: "Dismiss" }).click();
  await page.getByText("Wren Gallagher is no longer an operator.").waitFor();

  await page.getByRole("link", { name: "Audit log" }).click();
  await page.getByText("Ada Okafor suspended Diego Fuentes.").waitFor();
  await page.getByText("Members: as the platform, now 500").waitFor();
  await expectAccessible(page);
  await page.getByLabel("What").selectOption("Roles changed");
  await page.getByText("Tomás Herrera got another role in Harbour Collective").waitFor();
  await expect.poll(() => page.locator("main .card").count()).toBe(1);
});

it("others read why these pages are closed to them", async () => {
  const page = await open("/operator", { as: "oscar" });
  await page.getByText("This page is for operators").waitFor();
  await expectAccessible(page);
});

it.each(["de", "ar"])("the pages fit on the smallest phone in %s", async (locale) => {
  const page = await open("/operator", { as: "ada", locale, viewport: { width: 320, height: 640 } });
  for (const path of [
    "/operator",
    "/operator/accounts",
    "/operator/spaces",
    "/operator/audit-log",
    "/operator/operators",
  ]) {
    await page.goto(path);
    await page.waitForLoadState("networkidle");
    await expectAccessible(page);
  }
});
