// Tests the letters and the printed list of a meeting.

import { beforeAll, expect, it, vi } from "vitest";
import { setLanguage } from "../../../src/i18n/language";
import { loadMessages } from "../../../src/i18n/messages";
import { Letter } from "../../../src/pages/meeting/print/letter";
import { listRows } from "../../../src/pages/meeting/print/list-rows";
import { PaperBallots } from "../../../src/pages/meeting/print/paper-ballots";
import { needsLetter, unreachedReasonsOf } from "../../../src/pages/meeting/print/recipients";
import { createPeopleSearch, lastNameFirst } from "../../../src/pages/meeting/register/people-search";
import { readQr } from "../qr-reader";

vi.mock("../../../src/components/text/markdown", () => ({ default: ({ children }) => children }));

const CODE = "7K2M-9QXD-4TBW-H3RC";
const person = (name, weight = "1", more = {}) => ({
  id: name,
  name,
  weight,
  byMail: true,
  codeIssuedAt: null,
  ...more,
});
const item = (title, choices, voting) => ({ id: title, text: { title, body: "", choices }, voting, inNotice: true });
const items = [
  item("Welcome", [], null),
  item("The fee", ["For", "Against"], { system: "basic", rules: {} }),
  item("The board", ["X", "Y", "Z"], {
    system: "approval",
    rules: { secret: "belenios-3.3.0", method: { mostApprovals: "2" } },
  }),
];

/** All elements and texts below a node, in order. */
function nodesOf(node) {
  if (Array.isArray(node)) {
    return node.flatMap(nodesOf);
  }
  return typeof node?.type === "function"
    ? nodesOf(node.type(node.props))
    : node
      ? [node, ...nodesOf(node.props?.children)]
      : [];
}

function letter(changes = {}, props = {}, more = {}) {
  const details = {
    title: "Spring meeting",
    form: "HALL",
    paper: true,
    proxyLimit: 2,
    startsAt: "2020-03-04T18:00:00Z",
    endsAt: "2020-03-20T18:00:00Z",
    ...changes,
  };
  const nodes = nodesOf(
    Letter({
      live: { meeting: { id: "m1", details, items, steps: [], ...more }, scale: {}, space: { name: "Lindenhof" } },
      zone: "UTC",
      person: person("Finn", "102"),
      code: CODE,
      Ballots: PaperBallots,
      ...props,
    }),
  );
  const [svg, path] = ["svg", "path"].map((name) => nodes.find(({ type }) => type === name).props);
  return {
    sheets: nodes
      .filter(({ type }) => type === "section")
      .map((sheet) =>
        nodesOf(sheet)
          .filter((one) => typeof one === "string")
          .join(""),
      ),
    scanned: readQr(path.d, Number(svg.viewBox.split(" ")[2]) - 8),
  };
}

beforeAll(() => {
  vi.stubGlobal("location", new URL("https://vote.example"));
  setLanguage("en");
  return loadMessages(["common", "meeting-print"], "en");
});

it("has the code as text and QR code, and only on the sheet that the member keeps", () => {
  const { sheets, scanned } = letter();

  expect(scanned).toBe(`https://vote.example/code#${CODE}`);
  expect(sheets.map((sheet) => sheet.includes(CODE))).toEqual([true, false, false]);
  expect(sheets[0]).toMatch(/March 4, 2020.*1\. Welcome2\. The fee3\. The board/);
  expect(sheets[1]).toMatch(/2\. The feeFinnForAgainst$/);
  expect(sheets[2]).toMatch(/I, Finn, appoint.*at most 2/);
});

it("has the address for the window, and all that the mailed notice says", () => {
  const accounts = { ...item("Accounts", [], null), number: "2a" };
  accounts.text.body = `[Accounts 2019.pdf](/files/${"a".repeat(32)} "9 bytes")`;
  const moved = (startsAt, text) => ({ at: "2020-02-01T10:00:00Z", text, correction: { before: { startsAt } } });
  const [sheet] = letter(
    { convener: "The board", message: "Please come early." },
    { person: person("Finn Berg (@finn)", "1", { handle: "finn", number: "0042", postalAddress: "Weg 4\n12345 Ort" }) },
    {
      items: [accounts],
      steps: [moved("2020-02-26T18:00:00Z", "Flood"), moved("2020-03-04T18:00:00Z", "House number")],
    },
  ).sheets;

  expect(sheet).toContain("Lindenhof · The boardFinn Berg\nWeg 4\n12345 OrtMember number 0042");
  expect(sheet).toMatch(/corrected on .*2020.*It was Wednesday, February 26, 2020.*House number/);
  expect(sheet).toMatch(/Please come early.*Called byThe board.*2a\. Accounts.*Documents: Accounts 2019\.pdf/);
  expect(letter().sheets[0]).not.toMatch(/corrected|Documents|Called by/);
});

it("sorts by last name, and finds a member by number", () => {
  const names = ["Anna von Berg", "Berg, Anna", "Zoe Adler (Treasurer)", "Finn"];

  expect(names.map(lastNameFirst)).toEqual(["Berg, Anna von", "Berg, Anna", "Adler, Zoe", "Finn"]);
  expect(createPeopleSearch([person("Ada"), person("Ben", "1", { number: "0042" })])("42")).toMatchObject([
    { name: "Ben" },
  ]);
});

it("leads an ordinary account to the meeting, where it signs in", () => {
  expect(letter({}, { code: undefined }).scanned).toBe("https://vote.example/m/m1");
});

it("has no form that the meeting would not take", () => {
  expect(letter({ paper: false, proxyLimit: 0 }).sheets).toHaveLength(1);
  expect(letter({}, { person: person("An outsider", "0") }).sheets).toHaveLength(1);
});

it("puts neither name nor whole weight on secret postal ballots", () => {
  const [, named, secret, proxy] = letter({ form: "POSTAL" }).sheets;

  expect(named).not.toContain("The board");
  expect(secret).not.toContain("Finn");
  expect(secret.match(/(?<=Weight: )\d+(?=Tick at most 2)/g)).toEqual(["100", "1", "1"]);
  expect(proxy).toBeUndefined();
});

it("chooses those whom no mail has reached, and a second time only after a correction", () => {
  const people = [
    person("Ada"),
    person("Ben"),
    person("Cem"),
    person("Finn", "1", { byMail: false }),
    person("Gus", "1", { byMail: false, codeIssuedAt: "2020" }),
  ];
  const unreached = [
    { id: "Ben", state: "REFUSED" },
    { id: "Cem", state: "WAITING" },
  ];
  const chosen = (delivery, withWaiting, steps = []) =>
    people
      .filter((one) => needsLetter(one, unreachedReasonsOf(people, delivery).get(one.id), withWaiting, steps))
      .map(({ id }) => id);

  expect(chosen(null, false)).toEqual(["Finn"]);
  expect(chosen(null, false, [{ kind: "CORRECTED", at: "2019" }])).toEqual(["Finn"]);
  expect(chosen(null, false, [{ kind: "CORRECTED", at: "2021" }])).toEqual(["Finn", "Gus"]);
  expect(chosen({ unreached }, false)).toEqual(["Ben", "Finn"]);
  expect(chosen({ unreached }, true)).toEqual(["Ben", "Cem", "Finn"]);
});

it("adds only confirmed proxies to a holder's weight", () => {
  const proxy = (memberId, confirmed, holderId = "Ada") => ({ memberId, holderId, confirmed });
  const proxies = [proxy("Gus", true), proxy("Gus", false, "Hana"), proxy("Hana", false), proxy("Gone", true)];

  const [ada, gus, hana] = listRows([person("Ada", "3"), person("Gus", "2"), person("Hana", "2")], {
    present: ["Ada"],
    proxies,
  });

  expect(ada).toMatchObject({ isPresent: true, holds: ["Gus"], total: 5n });
  expect([gus.given, hana.given]).toEqual([
    { name: "Ada", confirmed: true },
    { name: "Ada", confirmed: false },
  ]);
});
