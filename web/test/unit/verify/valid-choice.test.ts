// Tests the ballot rules of the verifier, for three options.
import { expect, it } from "vitest";
import { isValidChoice } from "../../../src/audit/verify/valid-choice";
import { withDefaultRules } from "../../../src/count/defaults";

it.each([
  ["basic", {}, [1, 3], [0, 4, 1.5, "1", [1]]],
  ["approval", {}, [[1], [1, 3]], [[], [1, 1], [4], 1]],
  ["approval", { none: true }, [[]], [[2, 2]]],
  ["budget", { mostApprovals: "2" }, [[1, 2]], [[], [1, 2, 3]]],
  ["weighted", {}, [{ 1: 3, 2: 1 }], [{}, { 1: -1, 2: 3 }, { 4: 1 }, { 1: 9000, 2: 9000 }, [1]]],
  ["score", {}, [{ 1: 10, 2: 10, 3: 10 }], [{ 1: 11 }, { 1: 0 }, { "01": 1 }]],
  ["borda", {}, [[2], [[1, 2], 3]], [[], [1, 1], [1, []], 1]],
  ["schulze", { partial: false, equal: false }, [[3, 1, 2]], [[1], [[1, 2], 3]]],
  ["stv", {}, [[1, [], 2]], [[[1, 2]], [1, 1], [1, [], [], 2]]],
  ["ranked-choice", { overvote: "SKIP", duplicate: "SKIP" }, [[[1, 2], 1]], [[[1, 1]]]],
])("%s with %j", (system, method, valid, invalid) => {
  const isValid = (choice) => isValidChoice(choice, 3, withDefaultRules(system, { method }));

  expect([...valid, ...invalid].filter(isValid)).toEqual(valid);
});
