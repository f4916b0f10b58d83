import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { useIdempotencyKey } from "../../../api/use-idempotency-key";
import { ActionButton } from "../../../components/form/action-button";
import { confirm } from "../../../components/overlay/dialog";
import { toast } from "../../../components/overlay/toast";
import { Notice } from "../../../components/page/notice";
import Markdown from "../../../components/text/markdown";
import { formatTime, formatZone, localZone } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";
import type { WeightScale } from "../../../i18n/weights";
import { VoteRules } from "../../../rules/vote-rules";
import { navigate } from "../../../shell/router";
import { useStore } from "../../../store";
import { ActionText } from "../../proposal/actions/action-text";
import type { StepProps } from "../draft/draft-session";
import { closeDraftSession, type DraftSession } from "../draft/draft-session";
import { clearSteps, type StepName, unsavedSteps } from "../draft/use-autosaved-step";
import { effectiveRules, hasOptions, type Rules } from "../draft-rules";
import { stepPath } from "../step-list";
import { endIfPublished, readDuration, saveDuration } from "../time/duration";
import { toInstant } from "../time/time-zone";
import { adviceFor } from "./advice";
import { describePublishError, publishBlocker } from "./publish-blockers";
import { cannotOpen, SecretAdvice } from "./secret-advice";
import { useDraftElectorate } from "./use-draft-electorate";
import { WhoCanVote } from "./who-can-vote";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");

/** The last step of a draft: a summary of everything, and the buttons to publish or discard it. */
export default function ReviewStep({ session, settings, member }: StepProps) {
  const draft = useStore(session.proposal);
  const scale = member?.space ?? draft;
  const idempotencyKey = useIdempotencyKey();
  const isSettled = useSettled(session);
  const electorate = useDraftElectorate(session, settings);
  const isCounted = (electorate.size.data ?? electorate.size.problem) !== null;
  const rules = { ...effectiveRules(draft.rules, settings), ...electorate.rules };
  const trustees = useGet(member && rules.secret ? "/api/v1/spaces/{spaceId}/trustees" : null, {
    path: { spaceId: draft.spaceId },
  }).data;
  const missing = isSettled ? unsavedSteps(session.id) : [];
  const blocker = rules.secret && trustees && cannotOpen(trustees) ? text("not.trustees") : null;
  const reason = member ? (publishBlocker(member, settings, []) ?? blocker) : text("not.any-more");
  const publish = async () => {
    await electorate.save();
    await renewEnd(session);
    const published = await session.publish(idempotencyKey(session.proposal.value.version));
    clearLocalDraft(session.id);
    const { signing } = published;
    toast(signing ? text("published.signing", { count: signing.required }) : text("published"));
    await navigate(`/p/${session.id}`, { replace: true });
  };
  return (
    <div class="stack">
      <Summary draft={draft} settings={settings} rules={rules} scale={scale} />
      {member && <WhoCanVote electorate={electorate} visibility={member.space.visibility} rules={rules} />}
      {member && rules.secret && trustees && (
        <SecretAdvice space={member.space} trustees={trustees} electorate={electorate} />
      )}
      {adviceFor(draft).map((advice) => (
        <Notice key={advice}>{text(advice)}</Notice>
      ))}
      {missing.map((step) => (
        <Notice key={step}>
          {text("unfinished")} <a href={stepPath(session.id, step)}>{text(`step.${step}`)}</a>
        </Notice>
      ))}
      {settings.signOffs.count > 0 && <p>{text("signing", { count: settings.signOffs.count })}</p>}
      {reason ? (
        <Notice>{reason}</Notice>
      ) : (
        <>
          <p>{text(draft.startsAt || settings.signOffs.count > 0 ? "final" : "final.at-once")}</p>
          {isSettled && isCounted && missing.length === 0 && (
            <ActionButton
              kind="primary"
              onPress={publish}
              errorText={(problem) => describePublishError(problem, scale)}
            >
              {text("publish")}
            </ActionButton>
          )}
        </>
      )}
      <DiscardButton session={session} />
    </div>
  );
}

/** Whether all saves have finished. The user can arrive here while an earlier step is still saving. */
function useSettled(session: DraftSession): boolean {
  const [isSettled, setSettled] = useState(false);
  // A save removes the local draft, so render again.
  useStore(session.isSaved);
  useEffect(() => {
    let isMounted = true;
    void session.settled().then(() => isMounted && setSettled(true));
    return () => {
      isMounted = false;
    };
  }, [session]);
  return isSettled;
}

/** Moves the end, so that a vote that starts at once has its chosen duration however old the draft is. */
async function renewEnd(session: DraftSession): Promise<void> {
  await session.settled();
  const draft = session.proposal.value;
  const endsAt = toInstant(endIfPublished(draft));
  if (Date.parse(endsAt) !== Date.parse(draft.endsAt)) {
    await session.save({ endsAt });
    saveDuration(draft.id, readDuration(draft), endsAt);
  }
}

/** Removes all local data of a draft that was published or discarded. */
function clearLocalDraft(id: string): void {
  clearSteps(id);
  saveDuration(id, null);
  closeDraftSession();
}

interface SummaryProps {
  draft: Schemas["Proposal"];
  settings: Schemas["SpaceSettings"];
  rules: Rules;
  scale: WeightScale;
}

function Summary({ draft, settings, rules, scale }: SummaryProps) {
  const { id, title, body, system, choices, actions } = draft;
  const zone = settings.voting?.timeZone ?? localZone();
  const end = endIfPublished(draft);
  return (
    <div class="card stack summary">
      <SummarySection id={id} step="text" title={title}>
        <Markdown>{body}</Markdown>
      </SummarySection>
      <SummarySection id={id} step="vote" title={text("summary.vote")}>
        {hasOptions(system) && (
          <ul class="points">
            {choices.map((choice) => (
              <li key={choice}>
                <span dir="auto">{choice}</span>
              </li>
            ))}
          </ul>
        )}
        <VoteRules system={system} rules={rules} scale={scale} />
      </SummarySection>
      <SummarySection id={id} step="time" title={text("summary.time")}>
        <p>
          {draft.startsAt
            ? text("summary.opens", { time: formatTime(new Date(draft.startsAt), zone) })
            : text("summary.opens-at-once")}{" "}
          {text("summary.closes", { time: formatTime(end, zone), zone: formatZone(zone, end) })}
        </p>
      </SummarySection>
      <SummarySection id={id} step="actions" title={text("summary.actions")}>
        {actions.length === 0 && <p>{text("summary.no-actions")}</p>}
        {actions.map((action, i) => (
          <ActionText key={i} action={action} scale={scale} />
        ))}
      </SummarySection>
    </div>
  );
}

function SummarySection({
  id,
  step,
  title,
  children,
}: {
  id: string;
  step: StepName;
  title: string;
  children: ComponentChildren;
}) {
  return (
    <section>
      <div class="section-head">
        <h2 dir="auto">{title}</h2>
        <a href={stepPath(id, step)} aria-label={`${text("change")}: ${text(`step.${step}`)}`}>
          {text("change")}
        </a>
      </div>
      {children}
    </section>
  );
}

function DiscardButton({ session }: { session: DraftSession }) {
  const discard = async () => {
    const yes = await confirm({
      title: text("discard.title"),
      body: <p>{text("discard.hint")}</p>,
      action: text("discard"),
      isDangerous: true,
    });
    if (yes) {
      await session.discard();
      clearLocalDraft(session.id);
      toast(text("discarded"));
      await navigate("/write", { replace: true });
    }
  };
  return (
    <ActionButton kind="small danger" onPress={discard}>
      {text("discard")}
    </ActionButton>
  );
}
