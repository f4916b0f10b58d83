// Verifies an archive and shows its vote or meeting. The offline verifier page also uses this component.

import "../chunks/verdict";
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { fieldProblem } from "../../api/problem";
import { parseFingerprint } from "../../audit/log/note";
import type { NamesById } from "../../audit/register/people-file";
import type { ArchiveSource } from "../../audit/verify/files/archive";
import type { SignedArchive, Verification } from "../../audit/verify/verify-vote";
import { withKeyCheck } from "../../audit/verify/with-key";
import { Field } from "../../components/form/field";
import { Form } from "../../components/form/form";
import { Await } from "../../components/loading/await";
import { lazy } from "../../components/loading/lazy";
import { Notice } from "../../components/page/notice";
import { Section } from "../../components/page/page";
import { messages } from "../../i18n/messages";
import { ReportButton, reportFacts } from "../proposal/audit/report/report-button";
import { Verdict } from "../proposal/audit/verdict";
import { type CheckedArchive, checkArchive, hasPassedChecks, type ShouldCheckLog } from "./check-archive";
import { MeetingVerdict } from "./meeting-verdict";
import { useLoaded } from "./use-loaded";

const text = messages<typeof import("../../i18n/check.en.json")>("check");

const ArchivedVote = lazy(() => import("./archived-vote"), ["result", "rules"], null, "at-once");
const ArchivedMeeting = lazy(() => import("./archived-meeting"), ["result", "rules", "verdict"], null, "at-once");
const ArchivedPeople = lazy(() => import("./people/archived-people"), ["auditor"], null, "at-once");

export interface ArchiveCheckProps {
  source: ArchiveSource;
  shouldCheckLog?: ShouldCheckLog | undefined;
  /** The name of a space, for the report; null if the reader may not see it. */
  spaceNameOf?(id: string): Promise<string | null>;
  /** Loads the names of a vote's people from the platform. Without it, the user can choose a file of names. */
  loadNames?: ((voteId: string) => Promise<NamesById>) | undefined;
  /** Set if this is one of many checks on a page. It then shows only the verdict and the results. */
  isCompact?: boolean;
  /** Called with the outcome, or with null if the archive could not be checked. */
  onChecked?(checked: CheckedArchive | null): void;
  /** Shown after an archive that has passed, and left out of the report. */
  children?: ComponentChildren;
}

export function ArchiveCheck(props: ArchiveCheckProps) {
  const { source, shouldCheckLog, onChecked } = props;
  const [percent, setPercent] = useState(0);
  const outcome = useLoaded(
    () => checkArchive(source, shouldCheckLog, (part) => setPercent(Math.floor(part * 100))),
    source,
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: each outcome is reported once
  useEffect(() => {
    if (outcome.data || outcome.problem) {
      onChecked?.(typeof outcome.data === "string" ? null : outcome.data);
    }
  }, [outcome.data, outcome.problem]);
  return (
    <Await of={outcome} fallback={<progress max={100} value={percent} aria-label={text("count")} />}>
      {(checked) =>
        typeof checked === "string" ? (
          <div role="alert">
            <Notice>{text(`file.${checked}`)}</Notice>
          </div>
        ) : (
          <CheckedArchiveView {...props} checked={checked} />
        )
      }
    </Await>
  );
}

function CheckedArchiveView(props: ArchiveCheckProps & { checked: CheckedArchive }) {
  const { checked, source, spaceNameOf, loadNames, isCompact, children } = props;
  const { vote, verified } = checked;
  const report = useRef<HTMLDivElement>(null);
  const [key, setKey] = useState<string | null>(null);
  const [hasOtherVoters, setHasOtherVoters] = useState(false);
  const isOtherKey = key !== null && verified.read?.signer !== key;
  const withEnteredKey = <Read extends SignedArchive>(found: Verification<Read>) =>
    key === null ? found : withKeyCheck(found, key);
  const title = vote ? vote.title : (verified.read?.title ?? "");
  const spaceId = (vote ?? verified.read?.votes[0]?.shown)?.result.spaceId;
  const spaceOf = async () => (spaceId && (await spaceNameOf?.(spaceId))) || spaceId || null;
  const verdict = (
    <div
      role="status"
      data-facts={reportFacts(
        isOtherKey ? { ...verified, anchor: null } : withEnteredKey<SignedArchive>(verified),
        source,
      )}
    >
      {isOtherKey ? (
        <KeyMismatchNotice />
      ) : vote ? (
        <Verdict result={vote.result} {...withEnteredKey(verified)} />
      ) : (
        <MeetingVerdict {...withEnteredKey(verified)} />
      )}
    </div>
  );
  const hasPassed = hasPassedChecks(verified) && !isOtherKey;
  const results =
    hasPassed &&
    (vote ? (
      <ArchivedVote vote={vote} scale={verified.read?.scale ?? {}} />
    ) : (
      <ArchivedMeeting votes={verified.read?.votes ?? []} />
    ));
  if (isCompact) {
    return (
      <>
        {verdict}
        {results}
      </>
    );
  }
  return (
    <div ref={report}>
      <Section title={text("file.verdict")}>
        <div class="stack">
          <h3 dir="auto">{title}</h3>
          {hasOtherVoters && hasPassed && <Notice tone="danger">{text("other-voters")}</Notice>}
          {verdict}
          {hasPassedChecks(verified) && <KeyForm onKey={setKey} />}
          <p role="status">{hasPassed && key !== null && text("key.same")}</p>
          <ReportButton of={report} title={title} spaceOf={spaceOf} />
        </div>
      </Section>
      {results}
      {/* A mistyped fingerprint only hides these, so that the reader's files stay chosen. */}
      {hasPassedChecks(verified) && (
        <div hidden={isOtherKey} data-no-report={isOtherKey || undefined}>
          <ArchivedPeople
            source={source}
            isAnchored={!!verified.anchor || key !== null}
            loadNames={loadNames}
            onCompared={setHasOtherVoters}
          />
          <div data-no-report>{children}</div>
        </div>
      )}
    </div>
  );
}

/** Reports a fingerprint mismatch. It mentions a typo first, because that is the likeliest cause. */
function KeyMismatchNotice() {
  return (
    <Notice tone="danger">
      <p>
        <strong>{text("key.differs")}</strong>
      </p>
      <p>{text("wrong.other-key")}</p>
      <p>{text("key.differs.next")}</p>
    </Notice>
  );
}

function KeyForm({ onKey }: { onKey(fingerprint: string): void }) {
  const send = async ({ key = "" }) => {
    const fingerprint = parseFingerprint(key);
    if (fingerprint === null) {
      throw fieldProblem("key", text("key.wrong"));
    }
    onKey(fingerprint);
  };
  return (
    <Form action={text("key.compare")} onSubmit={send}>
      <Field
        name="key"
        label={text("key")}
        hint={text("key.hint")}
        dir="ltr"
        autocomplete="off"
        spellcheck={false}
        required
      />
    </Form>
  );
}
