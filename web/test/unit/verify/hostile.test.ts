// The browser's code refuses every case of a dishonest platform that the commands refuse (HostileServerTest).
import { afterEach, expect, it, vi } from "vitest";
import { forgetCheckpoint } from "../../../src/audit/log/remembered";
import { readVote, verifyArchive, verifyVote } from "../../../src/audit/verify/verify-vote";
import { withKeyCheck } from "../../../src/audit/verify/with-key";
import { prepareVote } from "../../../src/pages/proposal/vote/secret/voter";
import { checkOpening } from "../../../src/trustee/open-totals";
import { formatCode, readSheet, sheetLink, storeSheet } from "../../../src/trustee/sheet";
import { TrusteeKeys } from "../../../src/trustee/trustee-code";
import { cacheCurveResults } from "./curve-cache";
import { casesOf, PROPOSAL, readCase, serve, unzip } from "./stand-in";

cacheCurveResults();

const ARCHIVE = `${PROPOSAL}/ballots/export/archive`;
const noProgress = () => {};

afterEach(() => vi.useRealTimers().restoreAllMocks());

it.each([...casesOf("auditor"), ...casesOf("token")])("%s", async (name) => {
  const { page, answers } = await readCase(name);
  const zip = new Blob([answers[ARCHIVE]]);
  serve(answers);

  const found = await readVote(zip).then(
    async (vote) => [...(await verifyVote(zip, vote, noProgress)).findings.wrong.keys()],
    () => ["unreadable"],
  );

  expect(found).toEqual(page ? expect.arrayContaining([page]) : []);
});

it.each(["token-honest-secret", "token-honest-both-types"])(
  "says of %s that the chain is not checked",
  async (name) => {
    const zip = new Blob([(await readCase(name)).answers[ARCHIVE]]);

    const { findings } = await verifyArchive(zip, await readVote(zip), noProgress);

    expect([...findings.limits]).toEqual(["token"]);
    expect(findings.reliesOnFormat1, "or trustees would refuse to open it").toBe(false);
  },
);

it.each(casesOf("voter"))("%s", async (name) => {
  const { page, answers, json } = await readCase(name);
  serve(answers);

  const outcome = await prepareVote(json(""), json("/ballot/credential")).then(
    ({ holders }) => holders,
    ({ name }) => name,
  );

  expect(outcome).toEqual(page ? "KeyRefusedError" : { needed: 2, all: 3, fingerprint: expect.any(String) });
});

/** Presses the button if there is one. Returns why there is none, and how many parts were sent. */
async function open(name) {
  const { answers, json, code, now } = await readCase(name);
  vi.useFakeTimers({ now: new Date(now), toFake: ["Date"] });
  const sent = serve(answers);
  // So that only what the trustee remembers can refuse a fork.
  forgetCheckpoint();
  const opening = await checkOpening(json(""), await TrusteeKeys.of(code), json("/secret/share").share, noProgress);
  await opening.send?.();
  return [opening.refusal ?? (opening.newKey ? "new-key" : ""), sent.length];
}

it.each(casesOf("trustee"))("%s", async (name) => {
  const { page, after } = await readCase(name);
  if (after) {
    await open(after);
  }

  expect(await open(name)).toEqual([page, page ? 0 : 1]);
});

it("restores from a sheet what a trustee has opened, and the group", async () => {
  const { code } = await readCase("trustee-honest");
  await open("trustee-honest");
  const link = sheetLink("https://vote.example.org", code);

  localStorage.clear();
  storeSheet(readSheet(`A sheet\r\n\r\n${link}\r\n`));

  expect(await open("trustee-second-totals")).toEqual(["twice", 0]);
  expect(await open("trustee-second-ceremony")).toEqual(["group", 0]);
});

it("reads a code in either case, and the code of an older sheet", async () => {
  const { code } = await readCase("trustee-honest");

  expect(readSheet(formatCode(code).toLowerCase().replaceAll("0", "o").replaceAll("-", " ")).code).toBe(code);
  expect(readSheet(`A sheet\n\n${code.replace(/^(.{5})(.{6})(.{5})/, "$1-$2-$3-")}\n`).code).toBe(code);
  expect(readSheet(formatCode(code).slice(1))).toBeNull();
});

it("has no anchor for a file until the fingerprint of its key is given", async () => {
  const verify = async (name) => {
    const { key, answers } = await readCase(name);
    const files = Object.entries(await unzip(answers[ARCHIVE])).map(([file, bytes]) => new File([bytes], file));
    const verified = await verifyArchive(files, await readVote(files), noProgress);
    return [verified, withKeyCheck(verified, key.replaceAll("-", ""))].map(({ anchor, findings }) => [
      anchor,
      ...findings.wrong.keys(),
      ...findings.limits,
    ]);
  };

  expect(await verify("auditor-honest")).toEqual([[null], ["key"]]);
  expect(await verify("auditor-honest-first-format")).toEqual([
    [null, "replaced"],
    ["key", "replaced"],
  ]);
  expect(await verify("auditor-signed-by-anyone")).toEqual([[null], [null, "other-key"]]);
});

it("checks signatures in a browser without Ed25519", async () => {
  const importKey = crypto.subtle.importKey.bind(crypto.subtle);
  vi.spyOn(crypto.subtle, "importKey").mockImplementation((...words) =>
    words[2] === "Ed25519" ? Promise.reject(new DOMException("", "NotSupportedError")) : importKey(...words),
  );
  const vote = async (name) => {
    const { answers, json } = await readCase(name);
    serve(answers);
    return prepareVote(json(""), json("/ballot/credential"));
  };

  await expect(vote("voter-unsigned-log")).rejects.toThrow("not the one in the public log");
  await expect(vote("voter-honest")).resolves.toBeDefined();
});
