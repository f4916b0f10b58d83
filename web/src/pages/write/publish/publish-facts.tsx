import type { Schemas } from "../../../api/types";
import { lazy } from "../../../components/loading/lazy";
import { Disclosure } from "../../../components/page/disclosure";
import { messages } from "../../../i18n/messages";
import { VoteRules } from "../../../rules/vote-rules";
import type { Rules } from "../draft-rules";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");

const SecretAdvice = lazy(() => import("./secret-advice"), ["secret"], null, "at-once");

interface Props {
  space: Schemas["Space"];
  system: string;
  rules: Rules;
  size: Schemas["ElectorateSize"] | null;
  voters: number;
  trustees: Schemas["Trustees"] | null;
  signatures: number;
}

/** Summarizes who can vote and who sees the ballots before publishing. A disclosure above lists all rules. */
export function PublishFacts({ space, system, rules, size, voters, trustees, signatures }: Props) {
  const weightless = size ? size.members - size.voters + size.invitees - size.inviteesWithWeight : 0;
  const who = [
    size && text("voters", { count: voters }),
    size?.inviteesWithWeight &&
      text(rules.inviteesEligible ? "voters.invited" : "voters.left-out", { number: size.inviteesWithWeight }),
    weightless && text("voters.weightless", { number: weightless }),
    rules.oneMemberOneVote ? `${text("voters.one-vote")}.` : size?.weightsDiffer && text("voters.weighted"),
  ];
  const how = [
    text(`audience.${rules.secret ? "SECRET" : space.visibility}`),
    rules.secret && trustees && !trustees.ready && text("audience.server"),
    Number(rules.leastBallots) > 1 && text("voters.least", { number: Number(rules.leastBallots) }),
    signatures && text("signing", { count: signatures }),
    text("final"),
  ];
  return (
    <>
      <Disclosure title={text("rules")}>
        {() => (
          <>
            <VoteRules system={system} rules={rules} scale={space} />
            {rules.secret && trustees && <SecretAdvice slug={space.slug} trustees={trustees} />}
          </>
        )}
      </Disclosure>
      <p class="small">{rules.token ? text("voters.holders") : who.filter(Boolean).join(" ")}</p>
      <p class="small">{how.filter(Boolean).join(" ")}</p>
    </>
  );
}
