import { fillsSeats, isElection, noneOption, type Rules } from "../../count/model";
import { canonicalJson } from "../../crypto/canonical-json";
import type { ShownVote } from "../verify/records";

/** The options that go on to a second round (runoff); empty if the result needs none. */
export function runoffOptionsOf({ rules, result }: ShownVote): readonly number[] {
  const isOpen = result.outcome === "TIED" || (fillsSeats(rules) && result.outcome === "SUCCEEDED");
  return result.election?.secondRound ?? (rules.ties === "RUNOFF" && isOpen ? result.tied : []);
}

/** Whether `second` is the correct runoff of `first`: the same text, the remaining options, and the derived rules. */
export function isRunoffOf(first: ShownVote, second: ShownVote): boolean {
  const { title, body, choices, rules, result } = first;
  const standing = runoffOptionsOf(first);
  const none = noneOption(rules, choices.length);
  const left =
    rules.system === "basic" ? choices : [...standing, ...(none ? [none] : [])].map((option) => choices[option - 1]);
  return (
    standing.length > 0 &&
    second.body === body &&
    canonicalJson([title, left, rulesAfter(rules, result)]) ===
      canonicalJson([second.title, second.choices, second.rules])
  );
}

/** The first round's rules for the seats that are still open. Nothing else may differ. */
function rulesAfter(first: Rules, { winners, election }: ShownVote["result"]): Rules {
  const rules: Rules = JSON.parse(JSON.stringify(first));
  const { method, defaultOption } = rules;
  if (method && isElection(rules.system, rules)) {
    const open = Number(method.seats) - winners.length;
    method.seats = String(open);
    method.mostApprovals = String(Math.min(open, Number(method.mostApprovals)));
  }
  if (election?.secondRound) {
    delete rules.approval;
    delete rules.minimumApproval;
    delete method?.secondRound;
  }
  delete defaultOption?.option;
  return rules.ties === "RUNOFF" ? { ...rules, ties: "STATUS_QUO" } : rules;
}
