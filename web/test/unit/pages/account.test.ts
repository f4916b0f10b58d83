// Tests the logic of the account's pages, such as handles and notification preferences.
import { beforeAll, describe, expect, it } from "vitest";
import { deviceNameOf } from "../../../src/account/device-name";
import { byContinent, cityOf } from "../../../src/components/form/time-zone-options";
import { setLanguage } from "../../../src/i18n/language";
import { loadMessages } from "../../../src/i18n/messages";
import { notificationPath } from "../../../src/pages/account/notifications/link";
import { type Preferences, preferenceOf, withPreference } from "../../../src/pages/account/notifications/preferences";
import { handleFromName, isValidHandle } from "../../../src/pages/auth/register/handle";

beforeAll(async () => {
  setLanguage("en");
  await loadMessages(["account"], "en");
});

describe("a handle", () => {
  it.each([
    ["Ada Okafor", "ada-okafor"],
    ["Zoë Łukasz", "zoe-lukasz"],
    ["Jürgen Groß", "jurgen-gross"],
    ["O'Neil, Jr.", "o-neil-jr"],
    ["ليلى حداد", ""],
    ["Bo", ""],
  ])("is made of the name %s", (name, handle) => {
    expect(handleFromName(name)).toBe(handle);
  });

  it("never gets too long, and never ends in a hyphen", () => {
    const handle = handleFromName("Friederike Schönhauser Wackerna von der Lindenallee");
    expect(handle).toBe("friederike-schonhauser-wackerna");
    expect(isValidHandle(handle)).toBe(true);
  });

  it("may be written in capitals", () => {
    expect(isValidHandle(" Ada_1 ")).toBe(true);
    expect(isValidHandle("ada!")).toBe(false);
  });
});

it.each([
  [
    "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 Chrome/141.0 Safari/537.36 Edg/141.0",
    "Edge on Windows",
  ],
  [
    "Mozilla/5.0 (iPhone; CPU iPhone OS 18_5 like Mac OS X) AppleWebKit/605 Version/18.5 Mobile Safari/604",
    "Safari on iPhone",
  ],
  ["Mozilla/5.0 (Macintosh; Intel Mac OS X 10.15; rv:143.0) Gecko/20100101 Firefox/143.0", "Firefox on Mac"],
  ["curl/8.5.0", "curl"],
  ["", "Unknown device"],
])("calls %s by a name that people know", (userAgent, name) => {
  expect(deviceNameOf(userAgent)).toBe(name);
});

describe("preferences", () => {
  const preferences: Preferences = {
    items: [{ kind: "REPLY", spaceId: null, app: "AT_ONCE", mail: "DAILY" }],
    summaryHour: 7,
  };

  it("of a space come before those for all", () => {
    const changed = withPreference(preferences, "REPLY", "harbour", { app: "NEVER", mail: "NEVER" });

    expect(preferenceOf(changed, "REPLY", "harbour")).toEqual({ app: "NEVER", mail: "NEVER", isOwn: true });
    expect(preferenceOf(changed, "REPLY", "other")).toEqual({ app: "AT_ONCE", mail: "DAILY", isOwn: false });
    expect(withPreference(changed, "REPLY", "harbour", null)).toEqual(preferences);
  });

  it("are replaced, not doubled", () => {
    const changed = withPreference(preferences, "REPLY", null, { app: "NEVER", mail: "NEVER" });

    expect(changed.items).toHaveLength(1);
  });
});

it("leads from a notification to what it is about", () => {
  const nothing = { proposalId: null, commentId: null, spaceId: null, variant: null };
  const news = (more: object) =>
    notificationPath({ kind: "RESULT", ...nothing, ...more } as Parameters<typeof notificationPath>[0]);

  expect(news({ proposalId: "1" })).toBe("/p/1");
  expect(news({ proposalId: "1", commentId: "2" })).toBe("/p/1#comment-2");
  expect(news({ kind: "INVITED", spaceId: "3" })).toBe("/spaces");
  expect(news({ kind: "JOINED", spaceId: "3" })).toBe("/s/3");
});

it("names time zones by their city", () => {
  expect(cityOf("Europe/Berlin")).toBe("Berlin");
  expect(cityOf("America/Argentina/Buenos_Aires")).toBe("Buenos Aires (Argentina)");
  expect(cityOf("UTC")).toBe("UTC");
  expect([...byContinent(["Asia/Amman", "Europe/Berlin", "Europe/Paris", "UTC"]).keys()]).toEqual([
    "Asia",
    "Europe",
    "UTC",
  ]);
});
