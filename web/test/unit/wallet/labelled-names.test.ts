// A name that a wallet has chosen never reaches a page without its address.
import { expect, it } from "vitest";
import { withWalletPrefixes } from "../../../src/api/labelled-names";

const ID = "32207a82-b55e-8c24-b280-1261f9236c35";
const wallet = { address: `0x9670${"0".repeat(32)}715c` };

async function shown(person, find = async () => [{ id: ID, wallet }]) {
  const { items } = await withWalletPrefixes({ items: [{ handle: "eve", ...person }] }, find);
  return items[0].displayName;
}

it.each([
  ["0x9670…715c · Core team", { displayName: "Core team", wallet }],
  ["0x9670…715c · A member", { displayName: "A member", userId: ID }],
  ["0x9670…715c · 0x5dd8…b933", { displayName: "0x5dd8…b933", wallet }],
  [wallet.address, { displayName: wallet.address.replace("c", "C"), wallet }],
  ["@eve · 0x9670…715c · Ines", { displayName: "0x9670…715c · Ines" }],
  ["@eve · Ох9670...715c", { displayName: "Ох9670...715c" }],
  [`@eve · ${wallet.address}`, { displayName: wallet.address }],
  ["Oxana Müller", { displayName: "Oxana Müller" }],
  ["Myself", { displayName: "Myself", wallet, timeZone: "UTC" }],
])("shows %s", async (expected, person) => {
  expect(await shown(person)).toBe(expected);
});

it("shows the handle if the address cannot be loaded", async () => {
  expect(await shown({ displayName: "Core team", userId: ID }, () => Promise.reject())).toBe("@eve · Core team");
});
