// Browser tests of who can vote: the preview before publishing, and the reasons shown to those who cannot.
import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { invitation, memberOf } from "../mock/community.mjs";
import { idOf } from "../mock/data.mjs";
import { expectAccessible, journey } from "./harness";

const { open, mock } = journey();

const PHONE = { viewport: { width: 360, height: 740 } };
const HARBOUR = idOf("harbour");
const TITLE = "Plant forty trees along the windward road";
const INVITEES = "Let invited people vote too";
const RULE = "People who were invited personally before the vote opens count as voters.";

const member = (handle: string) => memberOf(mock().data, HARBOUR, idOf(handle));
const publishedRules = () => Reflect.get(mock().data.proposals.at(-1) ?? {}, "rules");

/** Ada is alone in her space, has invited some people, and has written a question. */
async function writeQuestion(invited: number): Promise<Page> {
  const { data } = mock();
  data.members.set(HARBOUR, [member("ada")]);
  data.invitations = Array.from({ length: invited }, (_, i) =>
    invitation(`${i}`, data.at, { kind: "ADDRESS", email: `${i}@example.org` }),
  );
  const page = await open("/write?space=harbour", { as: "ada", ...PHONE });
  await page.getByLabel("Question").fill(TITLE);
  await page.getByLabel("Text (optional)").fill("The road to the lighthouse has no shade, so we plant forty pines.");
  await page.getByText("More settings").click();
  await page.locator("summary", { hasText: /^Rules$/ }).click();
  return page;
}

async function saveDraft(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Save draft" }).click();
  await page.getByText("Draft saved").waitFor();
}

async function publish(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Publish" }).click();
  await page.waitForURL(/\/p\//);
}

describe("before publishing", () => {
  it("says who can vote and who sees it, and counts invitees", async () => {
    const page = await writeQuestion(5);

    await page.getByText("6 voters. Invited among them: 5.").waitFor();
    await page.getByText("Names and choices will be public.").waitFor();
    expect(await page.getByLabel(INVITEES).isChecked()).toBe(true);
    await page.getByText(RULE).waitFor();
    await expectAccessible(page);
    await saveDraft(page);
    await publish(page);

    expect(publishedRules()).toMatchObject({ inviteesEligible: true });
    // The rule was saved as a second version, but the text is the first one.
    await page.goto(`${page.url()}#vote`);
    await Promise.all([page.waitForResponse(/\/versions(\?|$)/), page.reload()]);
    await expect.poll(() => page.locator(".proposal .waiting").count(), { timeout: 10_000 }).toBe(0);
    expect(await page.getByText("Earlier versions").count()).toBe(0);
  });

  it("keeps the choice to leave invitees out", async () => {
    const page = await writeQuestion(1);

    await page.getByLabel(INVITEES).uncheck();
    await saveDraft(page);

    await page.reload();

    await page.getByText("1 voter. Invited, without a vote: 1.").waitFor();
    expect(await page.getByLabel(INVITEES).isChecked()).toBe(false);
    await publish(page);
    expect(publishedRules().inviteesEligible).toBe(false);
  });

  it("adds no rule where no invitation is open", async () => {
    const page = await writeQuestion(0);

    await page.getByText("1 voter.").waitFor();
    await publish(page);

    expect(publishedRules()).not.toHaveProperty("inviteesEligible");
  });
});

describe("a member without a vote", () => {
  it("is told why on the start page, and not that all is done", async () => {
    member("mei").weight = "0";
    const page = await open("/", {
      as: "mei",
      ...PHONE,
      before: (one) =>
        one.route("**/vote-overview", async (route) => {
          const overview = await (await route.fetch()).json();
          await route.fulfill({ json: { ...overview, pending: { items: [], nextCursor: null } } });
        }),
    });

    await page.getByText("No vote is waiting for you").waitFor();
    await page.getByText("Your weight was 0 when the vote opened.").first().waitFor();

    await expectAccessible(page);
  });

  it.each([
    [0, "You joined after the vote opened"],
    [-100_000, "Your weight was 0 when the vote opened."],
  ])("is told why on the proposal (joined %i hours from now)", async (hours, reason) => {
    const { data } = mock();
    member("mei").joinedAt = data.at(hours);
    const running = data.proposals.find(({ spaceId, state }) => spaceId === HARBOUR && state === "ACTIVE");
    const page = await open(`/p/${running?.id}#vote`, {
      as: "mei",
      before: (one) => one.route("**/ballot/status", (route) => route.fulfill({ json: { voter: null, ballot: null } })),
    });

    await page.getByText(reason).waitFor();
  });
});

it("a space that is founded here counts represented members", async () => {
  const page = await open("/spaces/new", { as: "ada" });
  await page.getByRole("radio", { name: /^Cooperative/ }).check();
  await page.getByText("Rules to start with").click();
  await page.getByText("at least 25% of the members take part or are represented.").waitFor();
  await page.locator("[name=name]").fill("Mill House");
  const founded = page.waitForResponse((response) => response.url().endsWith("/spaces") && response.status() === 201);

  await page.locator("main button[type=submit]").click();

  const { id } = await (await founded).json();
  expect(mock().data.settings.get(id).at(-1).defaultRules.quorum.base).toBe("PRESENT_OR_REPRESENTED");
});
