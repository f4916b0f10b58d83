// Validates a ballot's choice, as a receipt has it, against the rules of its voting system.
import type { Rules } from "../../count/model";

const MAX_POINTS = 10_000;

export function isValidChoice(choice: unknown, options: number, { system, method = {} }: Rules): boolean {
  const isOption = (one: unknown) => Number.isInteger(one) && Number(one) >= 1 && Number(one) <= options;
  const isSet = (all: unknown): all is number[] =>
    Array.isArray(all) && all.every(isOption) && new Set(all).size === all.length;

  const arePoints = (maxEach: number, maxTotal: number) => {
    const given = choice?.constructor === Object ? Object.entries(choice as object) : [];
    const sum = given.reduce((all, [, points]) => all + points, 0);
    const isAllowed = ([option, points]: [string, number]) =>
      /^[1-9]\d*$/.test(option) && isOption(Number(option)) && Number.isInteger(points) && points >= 0;
    return given.every((one) => isAllowed(one) && one[1] <= maxEach) && sum > 0 && sum <= maxTotal;
  };

  // `allows` says whether a rank may have several options or none, and whether an option may be ranked again.
  const isRanking = (allows: { several: boolean; empty: boolean; again: boolean }) => {
    const ranks = Array.isArray(choice) ? choice.map((rank) => [rank].flat()) : [];
    const named = new Set(ranks.flat()).size;
    return (
      ranks.length <= options &&
      ranks.every((rank) => isSet(rank) && (rank.length > 0 || allows.empty) && (rank.length < 2 || allows.several)) &&
      (allows.again || named === ranks.flat().length) &&
      named >= (method.partial ? 1 : options)
    );
  };

  switch (system) {
    case "approval":
    case "budget":
      return (
        isSet(choice) &&
        (choice.length > 0 || method.none === true) &&
        choice.length <= (Number(method.mostApprovals) || options)
      );
    case "weighted":
    case "quadratic":
      return arePoints(MAX_POINTS, MAX_POINTS);
    case "score":
      return arePoints(Number(method.most), Number(method.most) * options);
    case "borda":
    case "copeland":
    case "schulze":
      return isRanking({ several: method.equal === true, empty: false, again: false });
    case "ranked-choice":
    case "stv":
      return isRanking({
        several: method.overvote !== "INVALID",
        empty: method.partial === true,
        again: method.duplicate !== "INVALID",
      });
    default:
      return isOption(choice);
  }
}
