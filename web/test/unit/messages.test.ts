// Checks that all languages have the same messages, and that every code of the API has one.
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { describeError, loadErrorMessages } from "../../src/i18n/errors";
import { LANGUAGES, type Language, setLanguage } from "../../src/i18n/language";
import { loadMessages, type Message, messages } from "../../src/i18n/messages";
import { CONTRACT_NAMES, readContract } from "../../tools/sources.mjs";

const folder = new URL("../../src/i18n/", import.meta.url);
const areas = readdirSync(folder).flatMap((file) => /^(.*)\.en\.json$/.exec(file)?.[1] ?? []);
const others = Object.keys(LANGUAGES).filter((language) => language !== "en") as Language[];

const read = (area: string, language: string): Record<string, Message> =>
  JSON.parse(readFileSync(new URL(`${area}.${language}.json`, folder), "utf8"));
const forms = (entry: Message) => (typeof entry === "string" ? [entry] : Object.values(entry));
const placeholders = (text: string) => [...text.matchAll(/\{\w+\}/g)].map(String).sort();

/** Rare forms, such as that for millions in Spanish, read like `other`. */
const PLURAL_FORMS: Record<Language, string[]> = {
  en: ["one", "other"],
  de: ["one", "other"],
  es: ["one", "other"],
  fr: ["one", "other"],
  ar: ["zero", "one", "two", "few", "many", "other"],
};

it("has a file for each area and language, and no others", () => {
  const expected = areas.flatMap((area) => Object.keys(LANGUAGES).map((language) => `${area}.${language}.json`));

  expect(areas).toContain("common");
  expect(
    readdirSync(folder)
      .filter((file) => file.endsWith(".json"))
      .sort(),
  ).toEqual(expected.sort());
});

describe.each(areas)("the words of %s", (area) => {
  const english = read(area, "en");

  it.each(others)("are all there in %s", (language) => {
    expect(Object.keys(read(area, language)).sort()).toEqual(Object.keys(english).sort());
  });

  it.each(Object.keys(LANGUAGES) as Language[])("have every plural form of %s", (language) => {
    for (const [key, entry] of Object.entries(read(area, language))) {
      if (typeof entry === "object") {
        expect(Object.keys(entry), key).toEqual(expect.arrayContaining(PLURAL_FORMS[language]));
      }
    }
  });

  it.each(others)("have the same placeholders in %s", (language) => {
    for (const [key, entry] of Object.entries(read(area, language))) {
      const expected = new Set(forms(english[key] ?? "").flatMap(placeholders));
      for (const form of forms(entry)) {
        // "One vote" need not say its number.
        expect([...expected], `${key}: ${form}`).toEqual(expect.arrayContaining(placeholders(form)));
      }
      const last = forms(entry).at(-1) ?? "";
      expect(new Set(placeholders(last)), key).toEqual(expected);
    }
  });
});

it('addresses people as "Sie" in German', () => {
  const informal = /(?<!\p{L})(du|dich|dir|dein(e[mnrs]?|s)?|euch|euer|eure[mnrs]?)(?!\p{L})/iu;
  const texts = areas.flatMap((area) => Object.values(read(area, "de")).flatMap(forms));

  expect(texts.filter((text) => informal.test(text))).toEqual([]);
});

it.each(CONTRACT_NAMES)("explains every error that %s can answer to people", (contract) => {
  /** Only programs that make mistakes see these. */
  const technical =
    /^(bad-gateway|execution-reused|gateway-timeout|headers-too-large|invalid-program-token|method-not-allowed|not-acceptable|precondition-required|request-timeout|second-factor-required|unsupported-media-type|uri-too-long)$/;
  const known = read("problems", "en");
  const codes = readContract(contract).components.schemas.Problem.properties.code.enum;

  expect(codes.filter((code) => !technical.test(code) && !(code in known))).toEqual([]);
});

it.each([
  [null, "Please wait a minute."],
  [44, "Please wait a minute."],
  [841, "Please wait 15 minutes."],
])("says how long to wait after a Retry-After of %s", async (retryAfter, sentence) => {
  setLanguage("en");
  await loadErrorMessages();

  expect(describeError(Object.assign(new Error(), { code: "too-many-requests", retryAfter }))).toContain(sentence);
});

// The type checker does not see the keys that pages pass to `text.find`.
describe("has a text for each", () => {
  const [user, proposal, notification] = ["user", "proposal", "notification"].map(
    (service) => readContract(`${service}-service`).components.schemas,
  );
  const fieldsOf = ({ properties }) => Object.keys(properties);
  const settings = Object.entries(user.SpaceSettings.properties).flatMap(([name, { $ref }]) =>
    $ref ? fieldsOf(user[$ref.split("/").at(-1)]).map((field) => `${name}.${field}`) : name,
  );
  const webhookEvents = readFileSync(
    new URL(
      "../../../notification-service/src/main/java/com/rechain/dao/notification/webhook/WebhookEvents.java",
      import.meta.url,
    ),
    "utf8",
  ).match(/(?<=")[\w.-]+\.v\d+(?=")/g);

  it.each([
    [
      "voting system",
      "rules",
      proposal.Rules.properties.system.enum.flatMap((one) => [`system.${one}`, `system.${one}.how`]),
    ],
    ["template", "new-space", user.SpaceTemplate.enum.flatMap((one) => [`template.${one}`, `template.${one}.hint`])],
    ["limit of a space", "operator", fieldsOf(user.Limits).map((one) => `limits.${one}`)],
    ["setting of a space", "actions", settings.map((one) => `setting.${one}`)],
    ["event of webhooks", "manage-webhooks", webhookEvents],
  ])("%s", (_, area, keys) => {
    const known = read(area, "en");

    expect(keys).not.toEqual([]);
    expect(keys.filter((key) => !(key in known))).toEqual([]);
  });

  it("kind and variant of a notification", () => {
    const known = Object.keys(read("notifications", "en")).flatMap((key) => key.split("."));

    expect(
      [...notification.NotificationKind.enum, ...notification.Variant.enum].filter((one) => !known.includes(one)),
    ).toEqual([]);
  });
});

it("writes in the language of the page", async () => {
  await loadMessages(["common"], "ar");
  await loadMessages(["common"], "en");
  const text = messages<typeof import("../../src/i18n/common.en.json")>("common");

  setLanguage("en");
  expect(text("notifications", { count: 1 })).toBe("Notifications: 1 new");
  expect(text("me", { name: "Ada" })).toBe("Ada: your menu");
  expect(text("me", { name: "ليلى" })).toBe("\u2068ليلى\u2069: your menu");
  expect(text.with("me", { name: 1 })).toEqual(["", 1, ": your menu"]);
  expect(text.find("nothing")).toBeNull();

  setLanguage("ar");
  expect(text("notifications", { count: 2 })).toBe("الإشعارات: إشعاران جديدان");
  setLanguage("en");
});
