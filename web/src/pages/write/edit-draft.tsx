// The page that edits a draft proposal, step by step, until it is published.
import type { ComponentType } from "preact";
import { useEffect } from "preact/hooks";
import { RequireSignIn } from "../../account/require-sign-in";
import { useSpace } from "../../api/lookups";
import { useMembership } from "../../api/membership";
import { useGet } from "../../api/queries";
import { Await } from "../../components/loading/await";
import { lazy } from "../../components/loading/lazy";
import { Skeleton } from "../../components/loading/skeleton";
import { Page } from "../../components/page/page";
import { SpaceFilesProvider } from "../../files/space-files-provider";
import { messages } from "../../i18n/messages";
import { navigate, type PageProps } from "../../shell/router";
import { useStore } from "../../store";
import { type DraftSession, type StepProps, useDraftSession } from "./draft/draft-session";
import { SaveStatus } from "./draft/save-status";
import { STEPS, type StepName } from "./draft/use-autosaved-step";
import { StepList } from "./step-list";
import { TextStep } from "./text/text-step";

const text = messages<typeof import("../../i18n/write.en.json")>("write");

const placeholder = <Skeleton rows={2} lines={3} />;
const VIEWS: Record<StepName, ComponentType<StepProps>> = {
  text: TextStep,
  vote: lazy(() => import("./vote/vote-step"), ["files", "rules"], placeholder),
  time: lazy(() => import("./time/time-step"), ["rules"], placeholder),
  actions: lazy(() => import("./actions/actions-step"), ["actions", "roles", "rules"], placeholder),
  check: lazy(() => import("./review/review-step"), ["actions", "roles", "rules", "secret"], placeholder),
};

export default function EditDraftPage({ params: { id = "" }, query }: PageProps) {
  const step = stepOf(query.get("step"));
  return <RequireSignIn title={text(`step.${step}.title`)}>{() => <DraftWizard id={id} step={step} />}</RequireSignIn>;
}

function DraftWizard({ id, step }: { id: string; step: StepName }) {
  const session = useDraftSession(id);
  return (
    <Page
      title={text(`step.${step}.title`)}
      lead={text.find(`step.${step}.lead`)}
      above={session.data && <SpaceName id={session.data.proposal.value.spaceId} />}
      narrow
    >
      <StepList id={id} current={step === "actions" ? "check" : step} />
      <Await of={session} fallback={<Skeleton rows={2} lines={3} />}>
        {(draft) => <CurrentStep key={step} step={step} session={draft} />}
      </Await>
    </Page>
  );
}

function CurrentStep({ step, session }: { step: StepName; session: DraftSession }) {
  const { id, spaceId, state } = useStore(session.proposal);
  const settings = useGet("/api/v1/spaces/{idOrSlug}/settings", { path: { idOrSlug: spaceId } });
  const { member, isKnown } = useMembership(spaceId);
  const space = useSpace(spaceId);
  const isDraft = state === "DRAFT";
  useEffect(() => {
    if (!isDraft) {
      void navigate(`/p/${id}`, { replace: true });
    }
  }, [isDraft, id]);
  const View = VIEWS[step];
  return isDraft ? (
    <Await of={settings} fallback={<Skeleton rows={2} lines={3} />}>
      {(version) =>
        isKnown ? (
          <SpaceFilesProvider space={space}>
            <View session={session} settings={version.settings} member={member} />
            <SaveStatus session={session} />
          </SpaceFilesProvider>
        ) : (
          <Skeleton rows={2} lines={3} />
        )
      }
    </Await>
  ) : null;
}

function SpaceName({ id }: { id: string }) {
  return <span dir="auto">{useSpace(id)?.name ?? "\u00a0"}</span>;
}

function stepOf(asked: string | null): StepName {
  return asked === "actions" ? asked : (STEPS.find((step) => step === asked) ?? "text");
}
