// Browser tests of the page as a Safe App, with Safe's SDK and a stand-in for Safe's web app.
import { expect, it } from "vitest";
import { giveToken, TOKEN } from "../mock/community.mjs";
import { startSafe } from "../safe-stand-in";
import { TOKEN_RULE } from "../vote-fixtures.mjs";
import { journey } from "./harness";

const { open, mock } = journey();
const press = (within, name: string) => within.getByRole("button", { name, exact: true }).click();

async function allowedSafe(chainId: number) {
  const safe = await startSafe(chainId);
  Object.assign(mock().data, { safeOrigin: safe.origin, hasWallets: true });
  return safe;
}

async function openInSafe(path: string) {
  const safe = await allowedSafe(TOKEN.chainId);
  const page = await open(`${safe.origin}/?appUrl=${mock().url}${path}`, { before: safe.inject });
  return { safe, page, app: page.frameLocator("iframe") };
}

it("a link opens a vote in Safe, which alone loads the SDK, and the Safe votes", async () => {
  const safe = await allowedSafe(Number(TOKEN_RULE.chainId));
  const survey = mock().data.proposals.find(({ title }) => title.includes("footpath survey"));
  mock().data.freeze(survey, { system: "single-choice", rules: { token: TOKEN_RULE } });
  const page = await open(`/p/${survey.id}#vote`, { before: safe.inject });
  const hasSdk = () => performance.getEntriesByType("resource").some(({ name }) => name.includes("/assets/safe-sdk-"));
  await page.getByRole("radio", { name: "Alps" }).waitFor();
  expect(await page.evaluate(hasSdk)).toBe(false);

  await page.getByRole("link", { name: "Vote as a Safe" }).click();
  const app = page.frameLocator("iframe");
  await app.getByRole("banner").getByTitle(safe.address).waitFor();
  await app.getByRole("radio", { name: "Alps" }).check();
  await press(app, "Sign and vote");

  await app.getByRole("heading", { name: "Your vote counts" }).waitFor();
  expect(await page.frames()[1].evaluate(hasSdk)).toBe(true);
});

it("a Safe signs in, and can renew its session only inside the frame", async () => {
  const { page, app } = await openInSafe("/register");
  const renew = async () => (await fetch("/api/v1/auth/refresh", { method: "POST" })).status;
  await press(app, "Use wallet");
  await app.getByRole("banner").getByRole("link", { name: "Sign in" }).waitFor({ state: "detached" });

  expect(await page.frames()[1].evaluate(renew)).toBe(200);
  await page.goto("/");
  expect(await page.evaluate(renew)).toBe(401);
});

it("a Safe that signs on the chain gives the empty signature once that is executed", async () => {
  const { safe, page, app } = await openInSafe("/register");
  delete safe.answers.signMessage;
  await press(app, "Use wallet");
  await app.getByText("The request was declined in the wallet.").waitFor();
  const states = ["AWAITING_CONFIRMATIONS", "SUCCESS"];
  safe.answers.signMessage = () => ({ safeTxHash: "0x01" });
  safe.answers.getTxBySafeTxHash = () => ({ txStatus: states.shift() });

  const [sent] = await Promise.all([page.waitForRequest("**/auth/wallet"), press(app, "Use wallet")]);

  expect([sent.postDataJSON().signature, states]).toEqual(["0x", []]);
});

it("a Safe delegates", async () => {
  giveToken(
    mock().data,
    mock().data.spaces.find(({ slug }) => slug === "harbour"),
  );
  const { safe, app } = await openInSafe(`/s/harbour/delegates/0x${"d".repeat(40)}`);

  await press(app, "Delegate");

  await app.getByText("Waiting for the chain").waitFor();
  expect(safe.transactions).toEqual([
    { to: TOKEN.contract, value: "0", data: expect.stringMatching(/^0x5c19a95c0{24}d{40}$/) },
  ]);
});

it("another origin cannot frame the page", async () => {
  const { page } = await openInSafe("/");
  const [other, tab] = [await startSafe(1), await page.context().newPage()];

  const [refused] = await Promise.all([
    tab.waitForEvent("requestfailed"),
    tab.goto(`${other.origin}/?appUrl=${mock().url}`),
  ]);

  expect(refused.failure().errorText).toContain("BLOCKED_BY_RESPONSE");
});
