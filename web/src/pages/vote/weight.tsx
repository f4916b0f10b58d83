import type { Schemas } from "../../api/types";
import { Fold } from "../../parts/page/fold";
import { Who } from "../../people/who";
import { Delegation } from "../../results/pictures/delegation";
import { formatNumber } from "../../words/numbers";
import { words } from "../../words/words";

const text = words<typeof import("../../words/vote.en.json")>("vote");

/**
 * How much my vote weighs and why: what is my own, what others gave me, and who votes for me if I do not. One vote of my own
 * needs no explanation.
 */
export function Weight({ voter, hasVoted }: { voter: Schemas["VoterView"]; hasVoted: boolean }) {
  const { ownWeight, receivedWeight, overriddenWeight, weight, received, given, userId } = voter;
  const back = BigInt(overriddenWeight ?? 0);
  const delegates = given.length > 0 && !hasVoted ? <Given flows={given} /> : null;
  if (weight === "1" && received.length === 0) {
    return delegates;
  }
  return (
    <div class="weight">
      <p class="weighs">{text.with("weighs", { weight: <strong>{formatNumber(weight)}</strong> })}</p>
      {BigInt(receivedWeight) > 0n ? (
        <p class="quiet">
          {text("weight.received", { own: BigInt(ownWeight), received: BigInt(receivedWeight) })}{" "}
          {back > 0n && text("weight.back", { back })}
        </p>
      ) : (
        <p class="quiet">{text("weight.own")}</p>
      )}
      {delegates}
      {received.length > 0 && (
        <Fold title={text("weight.who")}>
          {() => <Delegation delegateId={userId} flows={received} Who={Who} vote={text("weight.you")} />}
        </Fold>
      )}
    </div>
  );
}

function Given({ flows }: { flows: readonly Schemas["Flow"][] }) {
  const delegates = [...new Set(flows.flatMap(({ path }) => path.at(-1)?.delegateId ?? []))];
  return (
    <p class="given">
      {text.with("weight.given", { names: delegates.map((id) => <Who key={id} id={id} />) })}{" "}
      {text("weight.given.hint")}
    </p>
  );
}
