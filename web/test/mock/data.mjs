// Creates the mock's sample data: people, spaces and proposals. Tests may change all of it.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { createCommunity } from "./community.mjs";

/** The largest space, with fifty people. */
const HARBOUR = JSON.parse(readFileSync(new URL("harbour.json", import.meta.url), "utf8"));

const HOUR = 3_600_000;

/** The same id for the same name, in each run. */
export function idOf(name) {
  const hex = createHash("sha256").update(name).digest("hex");
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-7${hex.slice(13, 16)}-8${hex.slice(17, 20)}-${hex.slice(20, 32)}`;
}

/** The last three belong to no space. */
const MORE_PEOPLE = [
  ["layla", "ليلى حداد"],
  ["friederike", "Friederike Schönhauser-Wackernagel von der Lindenallee"],
  ["newcomer", "Sam Rivers"],
  ["salma", "سلمى الزين"],
  ["bjorn", "Björn Åkesson"],
];

const SPACES = [
  { slug: "harbour", ...HARBOUR.space, timeZone: "Europe/Lisbon" },
  {
    slug: "lindenhof",
    name: "Solidarische Landwirtschaft Lindenhof",
    about: "120 Haushalte teilen sich Ernte, Kosten und Risiko eines Hofes.",
    timeZone: "Europe/Berlin",
    joining: "REQUEST",
  },
  {
    slug: "jasmine-street",
    name: "جمعية سكان شارع الياسمين",
    about: "سكان شارع واحد يقررون معًا ميزانية الحي وحديقته.",
    timeZone: "Asia/Amman",
    joining: "INVITATION",
  },
  {
    slug: "openmaps",
    name: "Open Maps Guild",
    about: "Volunteers who map footpaths, and fund the tools that they need.",
    timeZone: "UTC",
  },
  {
    slug: "bakery",
    name: "Corner Bakery Co-op",
    about: "Thirty people own one bakery.",
    timeZone: "Europe/Lisbon",
    visibility: "PRIVATE",
    joining: "INVITATION",
  },
];

/** title, space, system, choices, hours from now until it starts and ends, votes by choice, state once it is over */
const VOTES = [
  [
    "Welches Gemüse soll nächstes Jahr auf mehr Fläche wachsen?",
    "lindenhof",
    "approval",
    ["Kohlrabi", "Zuckermais", "Pastinaken", "Artischocken"],
    -70,
    2.2,
    [61, 48, 22, 39],
  ],
  [
    "Neuer Traktor: kaufen, mieten oder mit dem Nachbarhof teilen?",
    "lindenhof",
    "ranked-choice",
    ["Kaufen", "Mieten", "Teilen"],
    -30,
    27,
    [18, 12, 31],
  ],
  [
    "ميزانية الحديقة المشتركة لفصل الربيع",
    "jasmine-street",
    "budget",
    ["مقاعد خشبية", "نظام ريّ بالتنقيط", "إنارة شمسية"],
    -20,
    52,
    [34, 41, 29],
  ],
  [
    "Fund two seasons of the footpath survey",
    "openmaps",
    "quadratic",
    ["Alps", "Carpathians", "Highlands"],
    -50,
    75,
    [120, 96, 143],
  ],
  [
    "Elect three people to the tools committee",
    "openmaps",
    "stv",
    ["Elif Demir", "Noah Fischer", "Priya Raman", "Oscar Novak"],
    -400,
    -90,
    [40, 31, 28, 17],
    "COMPLETED",
  ],
  [
    "Abholung auch am Samstagvormittag anbieten",
    "lindenhof",
    "basic",
    ["Dafür", "Dagegen", "Enthaltung"],
    -300,
    -40,
    [71, 12, 9],
    "COMPLETED",
  ],
].map(([title, space, system, choices, starts, ends, votes, state]) => ({
  ...{ title, space, system, choices, starts, ends, votes, state },
  ...{ body: "", labels: [] },
}));

/** Fresh data, with times around now. */
export function createData() {
  const now = Date.now();
  const at = (fromNow) => new Date(now + fromNow * HOUR).toISOString().replace(/\.\d+Z/, "Z");
  const people = [...HARBOUR.people, ...MORE_PEOPLE].map(([handle, displayName, weight = "1"]) => ({
    id: idOf(handle),
    handle,
    displayName,
    avatar: null,
    /** What their votes weigh in the votes of the mock: electorates are frozen. */
    weight,
    email: `${handle}@example.org`,
    emailVerifiedAt: at(-4000),
    locale: null,
    timeZone: null,
    status: "ACTIVE",
    createdAt: at(-5000),
    updatedAt: at(-5000),
  }));
  const spaces = SPACES.map((space) => ({
    id: idOf(space.slug),
    visibility: "PUBLIC",
    joining: "OPEN",
    ballotLinks: true,
    status: "ACTIVE",
    closed: false,
    closedReason: null,
    logo: null,
    cover: null,
    createdAt: at(-6000),
    updatedAt: at(-6000),
    ...space,
  }));
  const ofHarbour = HARBOUR.proposals.map((one) => ({ ...one, space: "harbour" }));
  const proposals = [...VOTES, ...ofHarbour].map(({ space, starts, ends, state, ...one }, i) => ({
    id: idOf(one.title),
    spaceId: idOf(space),
    number: i + 1,
    authorId: people[(i * 7) % 50].id,
    kind: "proposal",
    ...one,
    state: state ?? (starts > 0 ? "PENDING" : "ACTIVE"),
    startsAt: at(starts),
    endsAt: at(ends),
    createdAt: at(starts - 50),
    updatedAt: at(starts - 24),
    publishedAt: at(starts - 24),
  }));
  return {
    people,
    spaces,
    proposals,
    /** By the id of the person: the ids of the proposals they voted on. Ada has voted on some. */
    ballots: new Map([
      [
        idOf("ada"),
        new Map(
          ofHarbour
            .slice(2)
            .filter(({ starts }) => starts < 0)
            .map(({ title, ends }) => [idOf(title), { choice: 1, castAt: at(Math.min(-3, ends - 1)) }]),
        ),
      ],
    ]),
    /** Passwords other than that of all, and who has just entered one, by the ids of people. */
    passwords: new Map(),
    recent: new Set(),
    /** Uploaded files by their keys. */
    files: new Map(),
    at,
    ...createCommunity({ people, spaces, at }),
  };
}
