// Starts Chromium for journeys and pictures. It reaches this machine only.
import { accessSync } from "node:fs";
import { chromium } from "playwright-core";

/** Names only this machine. */
export const LOCAL_ONLY = "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1";

/** Where Chromium is. `CHROMIUM` names another one than that of the path. */
export function findBrowser() {
  const places = [process.env.CHROMIUM, ...(process.env.PATH ?? "").split(":").map((folder) => `${folder}/chromium`)];
  const found = places.find((place) => {
    try {
      accessSync(place);
      return true;
    } catch {
      return false;
    }
  });
  if (found === undefined) {
    throw new Error("Install Chromium, or name it in CHROMIUM");
  }
  return found;
}

/** Chromium draws parts of each window as web pages, even when headless. They cost more than most pages of the app. */
const WINDOW_FEATURES = [
  "InitialWebUI",
  "PreloadTopChromeWebUI",
  "WebUIOmniboxAimPopup",
  "WebUIOmniboxFullPopup",
  "WebUIOmniboxPopup",
  "WebUIReloadButton",
];
const DISABLE = "--disable-features=";

/** Only the last of these switches counts, so ours must repeat the features that Playwright disables. */
async function disablingSwitch() {
  const probe = await chromium.launchServer({ executablePath: findBrowser(), args: [LOCAL_ONLY], host: "127.0.0.1" });
  const given = probe.process().spawnargs.findLast((arg) => arg.startsWith(DISABLE));
  await probe.close();
  return given ? [given, ...WINDOW_FEATURES].join() : DISABLE + WINDOW_FEATURES.join();
}

let disabling;

export async function startBrowser() {
  disabling ??= disablingSwitch();
  return chromium.launch({
    executablePath: findBrowser(),
    args: [LOCAL_ONLY, await disabling],
  });
}

export const PHONE = { viewport: { width: 360, height: 740 }, deviceScaleFactor: 2, hasTouch: true, isMobile: true };

/** Gives a page the line that Lighthouse calls slow 4G: 1.6 Mbit/s, and 150 ms for each request. */
export async function slowDown(page) {
  const line = await page.context().newCDPSession(page);
  await line.send("Network.enable");
  await line.send("Network.emulateNetworkConditions", {
    offline: false,
    latency: 150,
    downloadThroughput: 200_000,
    uploadThroughput: 90_000,
  });
}
