// `<VotePanel voter>` on a page of its own, with a token that may do as little as that of a link in a mail.
import { fileURLToPath } from "node:url";
import { buildSync } from "esbuild";
import type { Page } from "playwright-core";
import { expect, it } from "vitest";
import { idOf } from "../mock/data.mjs";
import { journey } from "./harness";

const { open, mock } = journey();
const QUAY = idOf("Open the north quay to swimmers in summer");

const PAGE = `
  import { h, render } from "preact";
  import { voteKindOf } from "./pages/proposal/kind/vote-kinds";
  import { VotePanel } from "./pages/proposal/vote/vote-panel";
  import { loadMessages } from "./i18n/messages";
  await loadMessages(["common"], "en");
  const proposal = await (await fetch("/api/v1/proposals/${QUAY}")).json();
  const voter = { id: location.search.slice(1), space: { name: "Sailors", visibility: "PRIVATE" } };
  render(h(VotePanel, { proposal, kind: voteKindOf(proposal), voter }), document.body);`;

const script = buildSync({
  stdin: { contents: PAGE, resolveDir: fileURLToPath(new URL("../../src", import.meta.url)) },
  ...{ bundle: true, format: "esm", write: false, define: { DEV: "false" } },
}).outputFiles[0].text;

it("votes with the routes of a link alone, and keeps the unsent ballots of two people apart", async () => {
  const forbidden: string[] = [];
  const before = async (page: Page) => {
    const html = '<!doctype html><meta charset="utf-8"><script type="module" src="/panel.js"></script><body>';
    await page.route("**/panel?*", (route) => route.fulfill({ contentType: "text/html", body: html }));
    await page.route("**/panel.js", (route) => route.fulfill({ contentType: "text/javascript", body: script }));
    await page.route("**/api/**", (route) => {
      const voter = new URL(page.url()).search.slice(1);
      const { pathname } = new URL(route.request().url());
      const allowed = `^/api/v1/(users|proposals/${QUAY}(/(tally|stream|ballot|ballot/preview|ballot/status|electorate/${voter}))?)$`;
      forbidden.push(...(new RegExp(allowed).test(pathname) ? [] : [pathname]));
      return route.continue({ headers: { ...route.request().headers(), authorization: `Bearer ${voter}` } });
    });
  };
  const page = await open(`/panel?${idOf("ada")}`, { before });
  await page.getByText("Members see how you vote.").waitFor();
  await page.getByRole("radio", { name: "Against" }).check();
  Object.assign(mock().data, { isDown: "before" });
  await page.getByRole("button", { name: "Vote", exact: true }).click();
  await page.getByText("We do not know yet").waitFor();

  await page.goto(`/panel?${idOf("mei")}`);
  await page.getByRole("radio", { name: "Against", checked: false }).waitFor();

  Object.assign(mock().data, { isDown: false });
  await page.goto(`/panel?${idOf("ada")}`);
  await page.getByRole("button", { name: "Yes, vote" }).click();
  await page.getByRole("heading", { name: "Your vote counts" }).waitFor();
  await page
    .getByText(/have voted/)
    .first()
    .waitFor();
  expect(mock().data.ballots.get(idOf("ada"))?.get(QUAY)).toMatchObject({ choice: 2 });
  expect(await page.getByRole("link").or(page.getByText("Who voted how")).count()).toBe(0);

  Object.assign(mock().data.proposals.find(({ id }) => id === QUAY) ?? {}, { state: "COMPLETED" });
  await page.reload();
  await page.getByRole("button", { name: "See the result" }).waitFor();
  expect(forbidden).toEqual([]);
});
