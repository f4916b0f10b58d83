import { ButtonLink } from "../../components/form/button";
import { Section } from "../../components/page/page";
import { messages } from "../../i18n/messages";
import type { CheckedArchive } from "./check-archive";

const text = messages<typeof import("../../i18n/check.en.json")>("check");

/** Offers the verifiers that run without the platform. `after` is the archive that the page has checked. */
export function VerifierDownloads({ after }: { after: CheckedArchive | null }) {
  return (
    <Section title={text("tools")}>
      <div class="stack">
        <p>{text("tools.hint")}</p>
        <div class="row">
          {(["html", "jar"] as const).map((kind) => (
            <ButtonLink
              key={kind}
              icon="download"
              label={text(`tools.${kind}`)}
              href={`/downloads/dao-verify.${kind}`}
              download={`dao-verify.${kind}`}
            />
          ))}
        </div>
        <code class="hash" dir="ltr">{`java -jar dao-verify.jar "archive-….zip" --log ${location.origin}`}</code>
        {after?.vote?.rules?.token && (
          <p class="quiet small">
            {text("tools.token")} <code dir="ltr">--rpc NODE_URL --scan</code>
          </p>
        )}
      </div>
    </Section>
  );
}
