// Browser tests of what holders learn of each other: names, admins, statements, and the ballot of a delegate.
import { expect, it } from "vitest";
import { newAccount, testWallet } from "../injected-wallet";
import { giveToken, TOKEN } from "../mock/community.mjs";
import { idOf } from "../mock/data.mjs";
import { walletIdOf } from "../mock/routes/wallet-account.mjs";
import { TOKEN_RULE } from "../vote-fixtures.mjs";
import { expectAccessible, journey } from "./harness";

const { open, mock } = journey();
const viewport = { width: 360, height: 740 };
const [DORA, HOLDER] = [..."de"].map((digit) => `0x${digit.repeat(40)}`);
const NAME = "The core team of the harbour and all its friends";
const VOTED = { delegate: DORA, delegateBallot: { choiceText: "Alps", reason: "The rest is too far." } };

function community() {
  const { data } = mock();
  const vote = data.proposals.find(({ title }) => title.includes("footpath survey"));
  const space = data.spaces.find(({ id }) => id === vote.spaceId);
  giveToken(data, space);
  data.freeze(vote, { system: "single-choice", rules: { token: TOKEN_RULE } });
  const wallet = { chainId: TOKEN.chainId, address: DORA };
  const dora = {
    ...data.people[0],
    id: walletIdOf(TOKEN.chainId, DORA),
    handle: "dora",
    email: "dora@example.org",
    displayName: NAME,
    wallet,
  };
  data.people.push(dora);
  return { data, vote, space, dora };
}

it("marks an author only if they are an admin", async () => {
  const { data, vote, dora } = community();
  vote.authorId = dora.id;
  const page = await open(`/p/${vote.id}`, { viewport });
  const byline = page.locator(".written-by");
  await byline.getByRole("link", { name: `0xdddd…dddd · ${NAME}` }).waitFor();
  expect(await byline.getByText("Admin").count()).toBe(0);

  const members = data.members.get(vote.spaceId);
  members.push({ ...members[0], userId: dora.id, role: "ADMIN" });
  await page.reload();
  await byline.getByText("Admin").waitFor();
  await expectAccessible(page);
});

it("tells a holder how the delegate voted, and lists the largest voters first", async () => {
  const { data, vote } = community();
  const account = newAccount();
  data.standings.set(account.address.toLowerCase(), VOTED);
  const page = await open(`/p/${vote.id}#vote`, { viewport, before: testWallet({ account }).inject });
  await page.getByRole("button", { name: "Show my weight" }).click();

  await page.getByText("Your delegate 0xdddd…dddd voted: Alps").waitFor();
  await page.getByText("The rest is too far.").waitFor();
  await Promise.all([page.waitForResponse(/largestFirst=true/), page.getByText("Who voted how").click()]);
  await expectAccessible(page);
});

it("does not list a vote as waiting once the delegate has voted", async () => {
  const { data } = mock();
  data.people.find(({ id }) => id === idOf("ada")).wallet = { chainId: TOKEN.chainId, address: HOLDER };
  data.standings.set(HOLDER, VOTED);
  const page = await open("/", { as: "ada" });

  await page.getByRole("heading", { name: "Your delegate has voted" }).waitFor();
  expect(await page.getByText("Waiting for your vote").count()).toBe(0);
});

it("shows a delegate's statement, participation and whole weight", async () => {
  const { data, space } = community();
  data.delegatingHolders.push(
    { address: HOLDER, weight: "420050", delegate: DORA },
    { address: DORA, weight: "8000000", delegate: null },
  );
  const settings = await open("/me/settings", { as: "dora" });
  expect(await settings.getByLabel("Your name").inputValue()).toMatch(/^The core team/);
  await settings.getByLabel("Public statement").fill("Audits first.");
  await Promise.all([
    settings.waitForResponse((one) => one.request().method() === "PATCH"),
    settings.getByRole("button", { name: "Save" }).click(),
  ]);

  const page = await open(`/s/${space.slug}/delegates`, { viewport });
  await page.getByRole("row").filter({ hasText: "84.2K" }).getByRole("link").click();
  await page.getByText("Audits first.").waitFor();
  await page.getByText("Total weight: 84,200.5").waitFor();
  await page.getByText("Recent closed votes: took part in 0 of").waitFor();
  await expectAccessible(page);
});
