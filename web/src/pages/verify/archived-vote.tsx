import type { ComponentChildren } from "preact";
import type { ShownVote } from "../../audit/verify/records";
import { Disclosure } from "../../components/page/disclosure";
import { Section } from "../../components/page/page";
import { decidedBy } from "../../count/decided-by";
import { formatDate } from "../../i18n/dates";
import { messages } from "../../i18n/messages";
import type { WeightScale } from "../../i18n/weights";
import { ResultView } from "../../results/result-view";
import { VoteRules } from "../../rules/vote-rules";

const text = messages<typeof import("../../i18n/check.en.json")>("check");

/** Shows the vote in an archive. Its text is not rendered as Markdown, because the archive lacks its files. */
export default function ArchivedVote({
  vote: { body, rules, result },
  scale,
  title = text("file.vote"),
  children,
}: {
  vote: ShownVote;
  scale: WeightScale;
  title?: string;
  children?: ComponentChildren;
}) {
  return (
    <Section title={title}>
      <div class="card stack">
        <p class="quiet small">{text("file.ended", { date: formatDate(new Date(result.endsAt)) })}</p>
        {children}
        <ResultView result={result} rules={rules} decidedBy={decidedBy(result)} scale={scale} />
        {body && (
          <Disclosure title={text("file.text")}>
            {() => (
              <p class="as-written" dir="auto">
                {body}
              </p>
            )}
          </Disclosure>
        )}
        <Disclosure title={text("file.rules")}>
          {() => <VoteRules system={result.system} rules={rules} scale={scale} />}
        </Disclosure>
      </div>
    </Section>
  );
}
