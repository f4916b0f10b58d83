// Tests the checks that read the public log, with the log of the mock.
import { beforeEach, expect, it, vi } from "vitest";
import { isReceiptSigned, parseCheckpoint, signerOf } from "../../../src/audit/log/note";
import { checkAndRememberCheckpoint, forgetCheckpoint, rememberedNote } from "../../../src/audit/log/remembered";
import { labelHash } from "../../../src/audit/receipt";
import { Findings } from "../../../src/audit/verify/findings";
import { searchLog } from "../../../src/audit/verify/log-search";
import { receiptStatusInLog } from "../../../src/audit/verify/verify-receipt";
import { createLog, leafOf, rootOf } from "../../mock/log.mjs";

let log = createLog();
const hashOf = (number) => number.toString(16).padStart(64, "0");
const checkpoint = () => parseCheckpoint(log.checkpoint());

function growTo(size, vote = "another") {
  while (log.entries.length < size) {
    log.add(vote, hashOf(log.entries.length));
  }
  return checkpoint();
}

beforeEach(() => {
  log = createLog();
  forgetCheckpoint();
  vi.stubGlobal("fetch", async (path) => {
    const body = log.at(path.split("?")[0]);
    return new Response(body, { status: body === null ? 404 : 200 });
  });
});

it("follows a log that grows across tiles, and keeps its newest checkpoint", async () => {
  const early = growTo(1);
  for (const size of [1, 2, 7, 255, 256, 257, 513, 1100]) {
    expect(await checkAndRememberCheckpoint(growTo(size))).toBeNull();
  }

  expect(await checkAndRememberCheckpoint(early)).toBeNull();
  expect(rememberedNote()).toBe(log.checkpoint());
});

it.each([300, 301, 700])("finds a fork in a log of %i, and keeps the evidence", async (size) => {
  const seen = growTo(300);
  await checkAndRememberCheckpoint(seen);
  log.entries[17] = log.entries[18];

  expect(await checkAndRememberCheckpoint(growTo(size))).toBe("forked");
  expect(rememberedNote()).toBe(seen.note);
});

it("finds a log that has lost its end, and tells a restore from it", async () => {
  await checkAndRememberCheckpoint(growTo(300));
  log.entries.length = 290;

  expect(await checkAndRememberCheckpoint(checkpoint())).toBe("stale");
  expect(await checkAndRememberCheckpoint({ ...checkpoint(), origin: "localhost/log/00000002" })).toBe("restored");
});

it("takes no cached tile from before a restore", async () => {
  const [cache, uncached] = [new Map(), fetch];
  vi.stubGlobal("fetch", async (path) =>
    cache
      .set(path, cache.get(path) ?? (await uncached(path)))
      .get(path)
      .clone(),
  );
  await checkAndRememberCheckpoint(growTo(100));
  await checkAndRememberCheckpoint(growTo(300));
  log.entries.length = 100;
  forgetCheckpoint();
  const restored = (size) => ({ ...growTo(size, "a later vote"), origin: "localhost/log/00000002" });

  await checkAndRememberCheckpoint(restored(200));

  expect(await checkAndRememberCheckpoint(restored(310))).toBeNull();
});

it("refuses forged signatures", async () => {
  const genuine = growTo(3);
  const forged = parseCheckpoint(genuine.note.replace("\n3\n", "\n4\n"));

  expect(await signerOf(genuine, log.keys)).toMatch(/^[0-9a-f]{32}$/);
  expect(await signerOf(forged, log.keys)).toBeNull();
  expect(await signerOf(genuine, createLog().keys)).toBeNull();
  expect(await isReceiptSigned("{}", log.signReceipt("{}"), log.keys)).toBe(true);
  expect(await isReceiptSigned("[]", log.signReceipt("{}"), log.keys)).toBe(false);
});

it("proves each ballot of a running vote, and no other", async () => {
  const findings = new Findings();
  const receiptOf = (number) => ({
    proposalId: "ours",
    ballotHash: hashOf(number),
    voterId: "ada",
    revision: 1,
    nonce: "00",
  });
  const place = (number) => receiptStatusInLog({ receipt: receiptOf(number) }, findings);
  for (let size = 1; size <= 9; size++) {
    growTo(size, "ours");
    for (let number = 0; number < size; number++) {
      expect(await place(number)).toBe("unlabelled");
    }
  }
  expect(await place(9)).toBe("unlogged");
  log.add("ours", await labelHash(receiptOf(8)));
  expect(await place(8), "a label after its ballot").toBe("unlabelled");
  log.add("ours", await labelHash(receiptOf(20)));
  log.add("ours", hashOf(20));
  expect(await place(20)).toBe("logged");
  expect(findings.wrong.size).toBe(0);

  const proofOfAnother = log.at(`/log/proof/ours/${hashOf(0)}`);
  vi.stubGlobal("fetch", async () => new Response(proofOfAnother));
  await place(9);
  expect([...findings.wrong.keys()]).toEqual(["entries"]);
});

it.each([3, 260, 280])("finds an entry of the vote at %i, also if the tiles hide it", async (position) => {
  growTo(position);
  growTo(position + 1, "ours");
  const seen = growTo(288);
  const root = rootOf(log.entries.slice(256, 264).map((entry) => leafOf(Buffer.from(entry, "hex")))).toString("base64");
  const entries = { gaps: [{ from: 256, to: 264, root }], span: [255, 265] };
  const search = async (vote) => {
    const findings = new Findings();
    await searchLog(vote, { checkpoint: seen, entries, keys: [] }, findings, () => {});
    return [...findings.wrong.keys()];
  };

  expect(await search("a third")).toEqual([]);
  expect(await search("ours")).toEqual(["left-out"]);
  const signed = log.checkpoint();
  log.checkpoint = () => signed;
  log.entries[position] = log.entries[position - 1];
  expect(await search("ours")).toEqual(["entries"]);
});
