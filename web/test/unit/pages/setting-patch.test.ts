import { expect, it } from "vitest";
import { settingPatch } from "../../../src/pages/write/actions/setting-fields";

it.each([
  ["proposing.threshold", "2", { proposing: { threshold: "200" } }],
  ["token.minimum", "2", { token: { minimum: "200" } }],
  ["token.excluded", "0xa,\n0xb\n", { token: { excluded: ["0xa", "0xb"] } }],
  ["token.excluded", "", { token: { excluded: [] } }],
])("lets a proposal change %s", (setting, value, patch) => {
  expect(settingPatch({ setting, value }, { weightDecimals: 2 })).toEqual(patch);
});
