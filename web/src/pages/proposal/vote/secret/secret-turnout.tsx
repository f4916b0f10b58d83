import { useGet } from "../../../../api/queries";
import { Section } from "../../../../components/page/page";
import { ProgressBar } from "../../../../components/picture/progress-bar";
import { messages } from "../../../../i18n/messages";

const text = messages<typeof import("../../../../i18n/secret.en.json")>("secret");

/** All that can be known of a secret vote while it is open. */
export default function SecretTurnout({ id }: { id: string }) {
  const { data } = useGet("/api/v1/proposals/{id}/secret", { path: { id } });
  const sentence = data && text("turnout", { ballots: data.ballots, voters: data.voters });
  return (
    data &&
    sentence && (
      <Section title={text("turnout.title")}>
        <div class="card stack">
          <p>{sentence}</p>
          <ProgressBar label={sentence} part={BigInt(data.ballots)} whole={BigInt(data.voters)} />
          <p class="quiet small">{text("turnout.hint")}</p>
        </div>
      </Section>
    )
  );
}
