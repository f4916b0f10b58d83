// Tests that the inbox words a failed vote as its mail does.
import { expect, it } from "vitest";
import { setLanguage } from "../../../src/i18n/language";
import { loadMessages } from "../../../src/i18n/messages";
import { translatedReason } from "../../../src/pages/account/notifications/reason";
import { read } from "../manual/pages";

it.each(["nodes", "holders"])("translates the cause %s, but never a moderator's words", async (cause) => {
  const [reason, german] = ["en", "de"].map(
    (language) =>
      new RegExp(`^failure.${cause}=(.*)`, "m").exec(
        read(`notification-service/src/main/resources/phrases/${language}.properties`),
      )[1],
  );
  setLanguage("de");
  await loadMessages(["notifications"], "de");

  expect(translatedReason({ kind: "RESULT", reason })).toBe(german);
  expect(translatedReason({ kind: "MODERATION", reason })).toBe(reason);
});
