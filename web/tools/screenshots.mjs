// Takes pictures of pages, to look at them: npm run pictures -- / /parts --as ada,guest --languages en,de,ar --widths 360,1280

import { mkdirSync } from "node:fs";
import { parseArgs } from "node:util";
import { startBrowser } from "../test/launch-browser.mjs";
import { idOf } from "../test/mock/data.mjs";
import { startMock } from "../test/mock/server.mjs";
import { build } from "./build.mjs";
import { pagePaths } from "./sources.mjs";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    /** Every route of the app, besides the paths that are named. */
    all: { type: "boolean", default: false },
    as: { type: "string", default: "guest" },
    languages: { type: "string", default: "en" },
    widths: { type: "string", default: "360,768,1280" },
    themes: { type: "string", default: "light,dark" },
    to: { type: "string", default: "target/pictures" },
  },
});

const PASSWORD = "seven gulls on a quiet pier";
const DRAFT = {
  title: "Lend the canoes to the school",
  body: "Every Friday from May to September. The teachers keep the keys, and we keep the paddles in order.",
  system: "basic",
  endsAt: new Date(Date.now() + 7 * 86_400_000).toISOString(),
};
const PROPOSAL = "Open the north quay to swimmers in summer";

/** Every route of the app. The places in them are filled with examples. */
function allPaths() {
  const examples = {
    ":slug": "harbour",
    ":handle": "mei",
    ":who": idOf("ada"),
    "/write/:id": "/write/draft",
    ":id": PROPOSAL,
  };
  return pagePaths().map((path) =>
    Object.entries(examples).reduce((filled, [place, example]) => filled.replace(place, example), path),
  );
}

/** `/p/north quay` is the proposal whose title has these words, and `/write/draft` a draft of the person who looks. */
function addressOf(path, draft) {
  const [, words, rest] = /^\/p\/([^/]+ [^/]+)(.*)$/.exec(path) ?? [];
  const named = words && mock.data.proposals.find(({ title }) => title.includes(words));
  return named ? `/p/${named.id}${rest}` : path.replace("/write/draft", `/write/${draft ?? "none"}`);
}

/** Scrolls to the end and back: some parts are loaded when people come near them. */
async function seeAll() {
  for (let y = 0; y < document.body.scrollHeight; y += innerHeight / 2) {
    scrollTo(0, y);
    await new Promise((done) => setTimeout(done, 50));
  }
  scrollTo(0, 0);
}

/** Signs in, and begins a proposal. */
async function signIn(page, handle) {
  const space = mock.data.spaces[0].id;
  return page.evaluate(
    async ({ email, password, draft }) => {
      const post = (path, body, more = {}) =>
        fetch(`/api/v1/${path}`, {
          method: "POST",
          headers: { "Content-Type": "application/json", ...more },
          body: JSON.stringify(body),
        }).then((answer) => answer.json());
      const { user, accessToken } = await post("auth/login", { email, password });
      localStorage.setItem("account", JSON.stringify(user));
      return (await post("proposals", draft, { Authorization: `Bearer ${accessToken}` })).id;
    },
    {
      email: `${handle}@example.org`,
      password: PASSWORD,
      draft: { spaceId: space, ...DRAFT },
    },
  );
}

build({ isDev: true });
mkdirSync(values.to, { recursive: true });
const mock = await startMock();
const browser = await startBrowser();
const paths = [...positionals, ...(values.all ? allPaths() : [])];
for (const handle of values.as.split(",")) {
  for (const language of values.languages.split(",")) {
    for (const colorScheme of values.themes.split(",")) {
      const context = await browser.newContext({ colorScheme, locale: language, timezoneId: "Europe/Berlin" });
      const page = await context.newPage();
      page.on("pageerror", (error) => console.error(error));
      page.on("console", (message) => message.type() === "error" && console.error(message.text()));
      let draft;
      if (handle !== "guest") {
        await page.goto(mock.url);
        draft = await signIn(page, handle);
      }
      for (const width of values.widths.split(",").map(Number)) {
        await page.setViewportSize({ width, height: width < 500 ? 740 : 900 });
        for (const path of paths) {
          await page.goto(mock.url + addressOf(path, draft), { waitUntil: "networkidle" });
          await page.evaluate(seeAll);
          await page.waitForLoadState("networkidle");
          const name = `${path.replace(/\W+/g, "-").replace(/^-|-$/g, "") || "home"}-${handle}`;
          const file = `${values.to}/${name}-${language}-${colorScheme}-${width}.png`;
          await page.screenshot({ path: file, fullPage: true });
          console.log(file);
        }
      }
      await context.close();
    }
  }
}
await browser.close();
await mock.stop();
