// The counter of the browser against results of the platform, and against the test data of `tally`.
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { countVote } from "../../../src/count/count";
import { withDefaultRules } from "../../../src/count/defaults";
import type { Choice, ResultDocument, Rules, VotingSystem } from "../../../src/count/model";
import { Ratio } from "../../../src/count/ratio";
import { seededDraw } from "../../../src/count/seeded-draw";
import { canonicalJson } from "../../../src/crypto/canonical-json";
import { sha256Hex } from "../../../src/crypto/sha256";
import { casesOf, SYSTEMS, vector } from "../../vote-fixtures.mjs";

const read = (path: string) => readFileSync(new URL(`../../../../${path}`, import.meta.url), "utf8");

type Given = { choice: Choice; weight?: string | number; count?: number };

function counted(system: VotingSystem, options: number | string[], given: readonly Given[], rules: Rules = {}) {
  const choices = typeof options === "number" ? Array.from({ length: options }, (_, i) => `${i + 1}`) : options;
  const groups = given.map(({ choice, weight = 1, count: ballots = 1 }) => ({
    choice,
    weight: BigInt(weight),
    ballots: BigInt(ballots),
  }));
  const eligible = { weight: "80", voters: "8" };
  return countVote({ system, choices, rules: withDefaultRules(system, rules), eligible, groups });
}

describe("comes to the results that the contracts show", () => {
  const paths = parse(read("contracts/openapi/voting-service.yaml")).paths;
  const examples: Record<VotingSystem, { value: { result: ResultDocument; resultHash: string } }> =
    paths["/api/v1/proposals/{id}/result"].get.responses["200"].content["application/json"].examples;
  /** The ballots behind them (`ExampleVote` of voting-service), each with a weight of ten. */
  const ballots: Record<VotingSystem, Choice[]> = {
    basic: [1, 1, 1, 2, 3],
    optimistic: [1, 1, 1, 2, 3],
    "single-choice": [2, 2, 1, 2, 3],
    approval: [[1, 3], [1], [1, 2]],
    weighted: [{ "1": 3, "2": 1 }, { "2": 1 }, { "1": 1 }],
    quadratic: [{ "1": 3, "2": 1 }, { "2": 1 }, { "1": 1 }],
    score: [
      { "1": 10, "3": 4 },
      { "2": 7, "3": 5 },
    ],
    borda: [
      [2, 1, 3],
      [[1, 2], 3],
      [2, 3],
    ],
    copeland: [
      [2, 1, 3],
      [[1, 2], 3],
      [2, 3],
    ],
    schulze: [
      [2, 1, 3],
      [[1, 2], 3],
      [2, 3],
    ],
    "ranked-choice": [[3, 1], [1, 2], [2], [1], [2, 1]],
    stv: [[1, 2], [1, 2], [1, 3], [1], [2], [3]],
    budget: [
      [1, 3],
      [1, 2],
      [1, 2, 3],
    ],
  };
  const methods: { [S in VotingSystem]?: Rules["method"] } = {
    stv: { seats: "2" },
    budget: { budget: "100", costs: ["70", "50", "30"] },
  };

  it.each(SYSTEMS)("%s", async (system) => {
    const { result, resultHash } = examples[system].value;
    const rules = withDefaultRules(system, methods[system] ? { method: methods[system] } : {});
    const labels = result.scores.map(({ label }) => label);
    const given = ballots[system].map((choice) => ({ choice, weight: 10 }));

    const own = counted(system, labels, given, rules);

    expect({ ...result, ...own }).toEqual(result);
    expect(await sha256Hex(canonicalJson(rules))).toBe(result.rulesHash);
    const { proposalId, spaceId, startsAt, endsAt, scheduledEndsAt, electorateRoot, rulesHash } = result;
    const document = { ...own, proposalId, spaceId, startsAt, endsAt, scheduledEndsAt, electorateRoot, rulesHash };
    expect(await sha256Hex(canonicalJson(document))).toBe(resultHash);
  });
});

/** Ballots that rank options by name. */
const ranked = (ballots: { ranking?: string[][]; ranks?: string[][]; count: number }[], names: string[]): Given[] =>
  ballots.map(({ ranking, ranks, count: times }) => ({
    choice: (ranking ?? ranks ?? []).map((rank) => [rank].flat().map((name) => names.indexOf(name) + 1)),
    count: times,
  }));

for (const row of casesOf("08_schulze_paper_examples")) {
  it(`Schulze's paper: ${row.name}`, () => {
    const strength = { winning: "WINNING_VOTES", margin: "MARGINS", ratio: "RATIO" }[row.variant as "winning"];
    const method = { strength: strength as "WINNING_VOTES" };

    const { winners, tied, paths } = counted("schulze", row.candidates, ranked(row.ballots, row.candidates), {
      method,
    });

    const found = [...winners, ...tied].map((option) => row.candidates[option - 1]).sort();
    expect(found).toEqual([...row.expected.winners].sort());
    const at = (name: string) => row.candidates.indexOf(name);
    for (const [from, all] of Object.entries<Record<string, number>>(row.expected.strongestPaths ?? {})) {
      for (const [to, strong] of Object.entries(all)) {
        expect(Ratio.parse(paths?.[at(from)]?.[at(to)] ?? "0").toNumber()).toBeCloseTo(Number(strong), 6);
      }
    }
  });
}

for (const row of casesOf("14_irv_ballot_rules_rctab", "sets")) {
  it(`RCTab's ballot rules: ${row.name}`, () => {
    const { overvoteRule, exhaustOnDuplicateCandidate, maxSkippedRanksAllowed, batchElimination } = row.rules;
    const names: string[] = row.candidates;
    const writeIns = names.indexOf("Undeclared Write-ins") + 1;
    const method: Rules["method"] = {
      overvote: overvoteRule === "exhaustImmediately" ? "EXHAUST" : "SKIP",
      duplicate: exhaustOnDuplicateCandidate ? "EXHAUST" : "SKIP",
      skippedRanks: maxSkippedRanksAllowed,
      elimination: batchElimination ? "BATCH" : "SINGLE",
      tieBreak: "LISTED",
      leaveFirst: writeIns > 0 ? [writeIns] : [],
    };

    const { rounds = [] } = counted("ranked-choice", names, ranked(row.ballots, names), { method });

    const named = (options: number[]) => options.map((option) => names[option - 1]);
    expect(
      rounds.map(({ standing, eliminated, elected, inactive }) => ({
        tally: Object.fromEntries(standing.map(({ choice, weight }) => [names[choice - 1], weight])),
        eliminated: named(eliminated),
        elected: named(elected),
        inactive: [inactive.exhausted, inactive.overvoted, inactive.repeated, inactive.skipped],
      })),
    ).toEqual(
      row.expectedRounds.map((round: Record<string, Record<string, unknown>>) => ({
        tally: Object.fromEntries(Object.entries(round["tally"] ?? {}).map(([name, weight]) => [name, String(weight)])),
        eliminated: round["eliminated"],
        elected: round["elected"],
        inactive: ["exhaustedChoices", "overvotes", "repeatedRankings", "skippedRankings"].map((name) =>
          String(round["inactive"]?.[name]),
        ),
      })),
    );
  });
}

for (const row of casesOf("24_stv_condorcet_php")) {
  it(`seats: ${row.name}`, () => {
    const names: string[] = row.candidates;
    const method = { seats: String(row.seats), quota: row.quota };

    const { quota, winners } = counted("stv", names, ranked(row.ballots, names), { method });

    const elected = winners.map((option) => names[option - 1]);
    expect(quota).toBe(String(row.expected.quota));
    expect(row.expected.elected ? elected : elected.sort()).toEqual(
      row.expected.elected ?? [...row.expected.electedInAnyOrder].sort(),
    );
  });
}

for (const row of casesOf("03_snapshot_weighted")) {
  it(`Snapshot's weighted votes: ${row.name}`, () => {
    const ballots = row.ballots ?? vector("03_snapshot_weighted").cases[0].ballots;
    const factor = row.transform?.startsWith("weight=3") ? 3 : 1;
    const given = ballots.map((ballot: Given) => ({
      ...ballot,
      // Stored ballots have whole points in the same proportion.
      choice: Object.fromEntries(
        Object.entries(ballot.choice).map(([option, points]) => [option, Math.round(points * 1000)]),
      ),
      weight: Math.round(Number(ballot.weight) * 100) * factor,
    }));

    const { scores } = counted("weighted", 4, given);

    scores.forEach(({ score }, i) => {
      expect(Number(score) / 100).toBeCloseTo(row.expected.scores[i], 9);
    });
  });
}

it("counts exactly where floating point does not", () => {
  const [large, , thirds] = vector("23_exact_arithmetic_derived").cases;

  expect(counted("single-choice", 2, large.ballots).scores.map(({ score }) => score)).toEqual(large.expected.scores);
  expect(counted("weighted", 3, thirds.ballots)).toMatchObject({ tied: [1, 2, 3], cast: { weight: "30" } });
});

it("draws by the published seed, as anyone can repeat", async () => {
  const rules = withDefaultRules("single-choice", { ties: "SEEDED_DRAW", tieSeed: "block 840000" });
  const hashes = await Promise.all([1, 2, 3].map((option) => sha256Hex(`block 840000:${option}`)));
  const lowest = hashes.indexOf([...hashes].sort()[0] ?? "") + 1;
  const groups = [1, 2, 3].map((choice) => ({ choice, weight: 1n, ballots: 1n }));
  const vote = { system: "single-choice", choices: ["a", "b", "c"], rules, groups } as const;

  const result = countVote({ ...vote, eligible: { weight: "3", voters: "3" } }, await seededDraw(rules, 3));

  expect(result).toMatchObject({ winners: [lowest], drawn: lowest, outcome: "SUCCEEDED" });
});

it("leaves out ballots whose weight was taken back", () => {
  const { cast, scores } = counted("basic", 3, [{ choice: 1, weight: 0 }, { choice: 2 }]);

  expect(cast).toEqual({ weight: "1", ballots: "1" });
  expect(scores[0]?.score).toBe("0");
});

it("writes fractions as the platform does", () => {
  expect(Ratio.parse("39/2").toDecimal()).toBe("19.5");
  expect(Ratio.parse("6.250").toString()).toBe("25/4");
  expect(Ratio.of(2n, 3n).toDecimal()).toBe("0.666666666666666667");
  expect(Ratio.of(10n ** 400n, 10n ** 399n).toNumber()).toBeCloseTo(10);
});
