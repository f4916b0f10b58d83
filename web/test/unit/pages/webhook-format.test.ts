// Tests the format that the page proposes for the address of a webhook.
import { expect, it } from "vitest";
import { proposedFormat } from "../../../src/pages/space-settings/webhooks/format";

it.each([
  [" https://discord.com/api/webhooks/1/a-b ", "DISCORD"],
  ["https://canary.discordapp.com/api/v10/webhooks/1/a?thread_id=2", "DISCORD"],
  ["https://hooks.slack.com/services/T/B/x", "SLACK"],
  ["https://discord.com/api/webhooks/1/a/github", "JSON"],
  ["https://discord.com.example.org/api/webhooks/1/a", "JSON"],
  ["https://example.org/?to=https://hooks.slack.com/services/", "JSON"],
])("proposes for %s the format %s", (url, format) => {
  expect(proposedFormat(url)).toBe(format);
});
