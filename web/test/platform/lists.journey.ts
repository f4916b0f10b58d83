// Browser tests of importing lists of members, on a running platform.
import type { Page } from "playwright-core";
import { expect, it } from "vitest";
import { expectAccessible, journeyOnPlatform } from "../journeys/harness";
import { workbook } from "../mock/workbook.mjs";
import { createSpace, mailTo, newHandle, PHONE, registerUser } from "./mailbox";

const { open } = journeyOnPlatform();

const press = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true }).click();
const choose = (page: Page, name: string, buffer: Buffer) =>
  page.setInputFiles('input[type="file"]', { name, mimeType: "application/octet-stream", buffer });

it("a register of flats invites members, not owners, with their names and shares", async () => {
  const owner = await registerUser("Olga");
  const space = await createSpace(owner);
  const [ida, tom] = [`${newHandle("ida")}@example.org`, `${newHandle("tom")}@example.org`];
  const page = await open(`/s/${space.slug}/settings/invitations`, { as: owner.handle, ...PHONE });
  const rows = [
    ["Mill Lane 4"],
    ["Flat", "Surname", "First name", "Email", "Role", "Area"],
    ["1A", "Berg", "Ida", ida, "Owner", "80,5"],
    ["1B", "Vos", "Tom", tom, "Owner", "45"],
    ["2A", "Lund", "Eva", "", "Owner", "60"],
    ["Total", "", "", "", "", "185,5"],
  ];
  await choose(page, "flats.xlsx", workbook(rows));
  await press(page, "See who is invited");

  expect(await page.getByLabel("Which column has the voting weights?").inputValue()).toBe("6:WEIGHT");
  await press(page, "Set the decimals to 1");
  await page.getByRole("row", { name: "Total weight 1 186.5" }).waitFor();
  await page.getByText("No e-mail: counts for every quorum").waitFor();
  await expectAccessible(page);
  await press(page, "No, ignore them");
  await press(page, "Invite 3 people");

  await page.getByText("2 invitations are on their way.").waitFor();
  expect((await mailTo(ida, /Rowers/)).text).toContain("Ida Berg");
  const { items } = await owner.send(`GET /spaces/${space.id}/invitations`);
  expect(items.map(({ email, role, weight }) => `${email} ${role} ${weight}`).sort()).toEqual([
    `${ida} MEMBER 805`,
    `${tom} MEMBER 450`,
  ]);

  await page.goto(page.url().replace("/invitations", "/members"));
  await press(page, /^Change .?Eva Lund/);
  await page.getByLabel("Address shared with a member").fill("stranger@example.org");
  await press(page, "Save");
  await page.getByRole("link", { name: /^Address shared with a member/ }).waitFor();
  await expectAccessible(page);
  await page.getByLabel("Address shared with a member").fill(ida);
  await press(page, "Save");
  await page.getByText("changes saved.").waitFor();
  await press(page, "Add a member without e-mail");
  await page.getByRole("dialog").getByLabel("Name").fill("Finn Ost");
  await press(page, "Add");
  await page.getByRole("row", { name: /Finn Ost.*No account/ }).waitFor();
});

it("an unknown code page and 1.250 are asked about", async () => {
  const [owner, member] = await Promise.all([registerUser("Olga"), registerUser("Mirko")]);
  const space = await createSpace(owner, [member]);
  const page = await open(`/s/${space.slug}/settings/weights`, { as: owner.handle, ...PHONE });
  const weightInArabic = Buffer.from([0xc7, 0xe1, 0xe6, 0xd2, 0xe4]);
  await choose(
    page,
    "shares.csv",
    Buffer.concat([Buffer.from("Email;Fee;"), weightInArabic, Buffer.from(`\n${member.email};20;1.250\n`)]),
  );
  await press(page, "See what changes");

  await page.getByText("Which is spelled right?").waitFor();
  await expectAccessible(page);
  await page.getByLabel("Which is spelled right?").selectOption("windows-1256");
  expect(await page.getByLabel(/What does .*1\.250/).inputValue()).toBe("COMMA");
  await press(page, "Set 1 weight");

  await page.getByText("1 weight is set.").waitFor();
  const { items } = await owner.send(`GET /spaces/${space.id}/members`);
  expect(items.find(({ userId }) => userId === member.id).weight).toBe("1250");
});
