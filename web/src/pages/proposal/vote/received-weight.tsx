import type { Schemas } from "../../../api/types";
import { PersonById } from "../../../connected/person";
import { messages } from "../../../i18n/messages";
import type { WeightScale } from "../../../i18n/weights";
import { formatWeight } from "../../../i18n/weights";
import { DelegationChart } from "../../../results/charts/delegation-chart";

const text = messages<typeof import("../../../i18n/vote.en.json")>("vote");

/** Shows a delegate's own and received weight, and who delegated it. */
export default function ReceivedWeight({ voter, scale }: { voter: Schemas["VoterView"]; scale: WeightScale }) {
  const { ownWeight, receivedWeight, overriddenWeight, received, userId } = voter;
  const overridden = BigInt(overriddenWeight ?? 0);
  return (
    <>
      <p>
        {text("weight.received", {
          own: formatWeight(ownWeight, scale),
          received: formatWeight(receivedWeight, scale),
        })}{" "}
        {overridden > 0n && text("weight.back", { back: formatWeight(overridden, scale) })}
      </p>
      <DelegationChart
        delegateId={userId}
        flows={received}
        PersonView={PersonById}
        scale={scale}
        vote={text("weight.you")}
      />
    </>
  );
}
