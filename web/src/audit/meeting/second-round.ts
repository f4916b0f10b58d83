import { fillsSeats, noneOption, type Rules } from "../../count/model";
import { canonicalJson } from "../../crypto/canonical-json";
import type { ShownVote } from "../verify/records";

/** Whether a second round asks what the first has left open, under the same rules. */
export function followsFrom({ title, body, choices, rules, result }: ShownVote, second: ShownVote): boolean {
  const withoutMajority = result.election?.secondRound;
  const isOpen = result.outcome === "TIED" || (fillsSeats(rules) && result.outcome === "SUCCEEDED");
  const standing = withoutMajority ?? (rules.ties === "RUNOFF" && isOpen ? result.tied : []);
  const none = noneOption(rules, choices.length);
  const left =
    rules.system === "basic" ? choices : [...standing, ...(none ? [none] : [])].map((option) => choices[option - 1]);
  const seatsOf = ({ method }: Rules) => Number(method?.seats ?? 0);
  const ticksOf = ({ method }: Rules) => Number(method?.mostApprovals ?? 0);
  const kept = (all: Rules) => ({
    ...all,
    defaultOption: !!all.defaultOption,
    ties: all.ties === "RUNOFF" ? "STATUS_QUO" : all.ties,
    method: { ...all.method, seats: null, mostApprovals: null, secondRound: null },
    ...(withoutMajority && { approval: null, minimumApproval: null }),
  });
  return (
    standing.length > 0 &&
    second.body === body &&
    ticksOf(second.rules) === Math.min(seatsOf(second.rules), ticksOf(rules)) &&
    canonicalJson([title, left, seatsOf(rules) - result.winners.length, kept(rules)]) ===
      canonicalJson([second.title, second.choices, seatsOf(second.rules), kept(second.rules)])
  );
}
