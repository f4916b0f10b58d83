import type { ComponentChildren } from "preact";
import { useGet } from "../../../../api/queries";
import { ProgressBar } from "../../../../components/picture/progress-bar";
import { messages } from "../../../../i18n/messages";

const text = messages<typeof import("../../../../i18n/secret.en.json")>("secret");

/** The turnout of an open secret vote, which has no live tally. */
export default function SecretTurnout({ id, children }: { id: string; children: ComponentChildren }) {
  const { data } = useGet("/api/v1/proposals/{id}/secret", { path: { id } });
  const sentence = data && text("turnout", { ballots: data.ballots, voters: data.voters });
  return data?.ballots && sentence ? (
    <div class="stack tight folds">
      <p>{sentence}</p>
      <ProgressBar label={sentence} part={BigInt(data.ballots)} whole={BigInt(data.voters)} />
      {children}
    </div>
  ) : null;
}
