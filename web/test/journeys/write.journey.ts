// Browser tests of writing and publishing a proposal.
import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { idOf } from "../mock/data.mjs";
import { expectAccessible, journey } from "./harness";

const { open, mock } = journey();

const TITLE = "Adjourn?";
const BOATHOUSE = idOf("Open the boathouse on winter Sundays");

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const newest = () => mock().data.proposals.at(-1);

async function begin(): Promise<Page> {
  const page = await open("/write?space=harbour", { as: "ada" });
  await page.getByLabel("Question").fill(TITLE);
  return page;
}

async function publish(page: Page): Promise<void> {
  await press(page, "Publish");
  await page.locator(".proposal").waitFor();
}

describe("writing a proposal", () => {
  it("takes a question and one press, but not Enter", async () => {
    const page = await open("/write", { as: "ada" });
    await page.getByRole("link", { name: "Harbour Collective" }).click();
    await page.getByLabel("Question").fill(TITLE);
    await page.keyboard.press("Enter");
    await expectAccessible(page);
    expect(newest().title).not.toBe(TITLE);

    await publish(page);

    expect(newest()).toMatchObject({ title: TITLE, body: "", system: "basic", state: "ACTIVE" });
    expect((Date.parse(newest().endsAt) - Date.now()) / 86_400_000).toBeCloseTo(14, 0);
  });

  it("fits on the smallest phone, from right to left too", async () => {
    const page = await open("/write?space=harbour", { as: "ada", locale: "ar", viewport: { width: 320, height: 640 } });
    await page.locator("[name=template]").last().check();
    await page.locator("[name=system]").selectOption("budget");
    const typed = {
      title: TITLE,
      budget: "٢٠٠٠",
      "choices[0]": "مقاعد",
      "costs[0]": "900",
      "choices[1]": "أشجار",
      "costs[1]": "1,200",
    };
    for (const [name, value] of Object.entries(typed)) {
      await page.locator(`[name="${name}"]`).fill(value);
    }
    await page.getByText("إعدادات أخرى").click();
    await expectAccessible(page);

    await page.locator("button[value=save]").click();

    await page.waitForURL(/write\/.+/);
    expect(newest().rules).toEqual({ method: { budget: "2000", costs: ["900", "1200"] } });
  });

  it("names what is missing, and keeps what was typed after a reload", async () => {
    const page = await begin();
    await page.getByRole("radio", { name: "Other" }).check();
    await page.getByLabel("Option 1").fill("Pines");
    await press(page, "Publish");
    await page.getByRole("link", { name: "Option 2: Please fill this in." }).waitFor();
    await expectAccessible(page);

    await page.reload();
    await page.getByLabel("Option 1").press("Enter");
    await page.keyboard.type("Hawthorns");
    await publish(page);

    expect(newest()).toMatchObject({ title: TITLE, choices: ["Pines", "Hawthorns"] });
  });

  it("saves a draft that people leave by a link, and deletes it", async () => {
    const page = await begin();
    await press(page, "Save draft");
    await page.getByText("Draft saved").waitFor();
    await page.getByLabel("Text (optional)").fill("It is late.");
    await page.locator(".brand").click();
    await expect.poll(() => newest().body, { timeout: 10_000 }).toBe("It is late.");

    await page.goBack();
    await press(page, "Delete the draft");
    await page.getByRole("dialog").getByRole("button", { name: "Delete the draft" }).click();

    await page.getByText("The draft is deleted").waitFor();
    expect(newest().title).not.toBe(TITLE);
  });

  it("asks for seats and candidates of an election, and has a remedy for its one warning", async () => {
    const page = await begin();
    await page.getByRole("radio", { name: "Election" }).check();
    await page.getByLabel("Candidate 1").fill("Chen Wei");
    expect(await page.locator(".field > label:visible").allTextContents()).toEqual([
      "Title",
      "Seats",
      "Candidate 1",
      "Candidate 2",
      "Duration",
    ]);
    await page.getByText("More settings").click();
    await page.getByLabel("One member, one vote").uncheck();
    expect(await page.locator("main .notice").count()).toBe(1);
    await expectAccessible(page);

    await press(page, "One member, one vote");
    await press(page, "Save draft");

    await page.getByText("Draft saved").waitFor();
    expect(newest()).toMatchObject({
      choices: ["Chen Wei", "No"],
      rules: { secret: "belenios-3.3.0", oneMemberOneVote: true },
    });
  });

  it("copies a proposal that has ended", async () => {
    const title = "Plant forty trees along the windward road";
    const page = await open(`/p/${idOf(title)}`, { as: "ada" });
    await page.getByRole("link", { name: "Duplicate", exact: true }).click();

    await publish(page);

    expect(newest()).toMatchObject({ title, state: "ACTIVE" });
  });

  it("corrects a proposal, unless its vote has begun meanwhile", async () => {
    const original = mock().data.proposals.find(({ id }) => id === BOATHOUSE);
    const page = await open(`/p/${BOATHOUSE}`, { as: "ada" });
    await page.getByRole("link", { name: "Correct" }).click();
    await page.getByLabel("Question").fill(TITLE);
    original.state = "ACTIVE";
    await press(page, "Publish");
    await page.getByText("Voting on the original has begun.").waitFor();
    expect([original.state, newest().state]).toEqual(["ACTIVE", "DRAFT"]);

    original.state = "PENDING";
    await page.reload();
    await publish(page);

    expect([original.state, newest().state]).toEqual(["CANCELED", "PENDING"]);
    expect(newest().startsAt.slice(0, 16)).toBe(original.startsAt.slice(0, 16));
    await page.goto(`/p/${BOATHOUSE}`);
    await page.getByRole("link", { name: "See the new version" }).click();
    await page.getByRole("heading", { name: TITLE }).waitFor();
  });

  it.each([
    ["lindenhof", "Only authors, guardians, moderators, admins, and owners can publish here."],
    ["openmaps", "To publish here, your vote must weigh at least 100. It weighs 12."],
  ])("says which rule of %s forbids it, before anybody writes in vain", async (space, reason) => {
    const page = await open(`/write?space=${space}`, { as: "ada" });

    await page.getByText(reason).waitFor();
    expect(await page.getByLabel("Question").count()).toBe(0);
    await expectAccessible(page);
  });

  it("lets owners add what happens if it is accepted", async () => {
    const page = await begin();
    await page.getByText("More settings").click();
    await press(page, "Add an action");
    await page.getByRole("radio", { name: /^A member gets a role/ }).check();
    await page.getByLabel("Who?").fill("jonas");
    await page.getByRole("radio", { name: /Jonas Weber/ }).check();
    await page.getByLabel("New role").selectOption("ADMIN");
    await expectAccessible(page);
    await page.getByRole("button", { name: "Add this" }).click();

    await page.getByText("Jonas Weber gets the role: Admin.").waitFor();
    await publish(page);
    expect(newest().actions).toEqual([{ kind: "ROLE", userId: idOf("jonas"), role: "ADMIN" }]);
  });

  it("asks guests to sign in first", async () => {
    const page = await open("/write");

    await page.getByRole("main").getByRole("link", { name: "Sign in" }).waitFor();
    await expectAccessible(page);
  });
});
