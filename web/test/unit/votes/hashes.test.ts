// Hashes of the browser against the test data of `tally`.
import { expect, it } from "vitest";
import { leafHash, merkleRoot } from "../../../src/audit/merkle";
import { canonicalJson } from "../../../src/crypto/canonical-json";
import { toHex } from "../../../src/crypto/sha256";
import { casesOf, vector } from "../../vote-fixtures.mjs";

for (const row of casesOf("21_jcs_rfc8785_canonical_json")) {
  it(`writes ${row.name} as RFC 8785 wants it`, () => {
    const text = canonicalJson(JSON.parse(row.inputUtf8));

    expect(toHex(new TextEncoder().encode(text))).toBe(row.expectedHex);
  });
}

/** The leaves of the reference log of RFC 6962, whose roots the test data have. */
const LEAVES = ["", "\u0000", "\u0010", " !", "01", "@ABC", "PQRSTUVW", "`abcdefghijklmno"];

it("comes to the roots of the reference log", async () => {
  const rows: { treeSize: number; root: string; wantErr: boolean }[] = vector("20_merkle_rfc6962_proofs").inclusion;
  const leaves = await Promise.all(LEAVES.map(leafHash));
  const known = rows.filter(({ treeSize, wantErr, root }) => !wantErr && treeSize <= 8 && root.length > 0);
  const roots = await Promise.all(leaves.map((_, i) => merkleRoot(leaves.slice(0, i + 1))));
  const found = known.filter(
    ({ treeSize, root }) => Buffer.from(root, "base64").toString("hex") === roots[treeSize - 1],
  );

  expect(new Set(found.map(({ treeSize }) => treeSize))).toEqual(new Set([1, 3, 5, 8]));
  expect(await merkleRoot([])).toBe("e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855");
});
