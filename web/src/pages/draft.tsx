import "../common";
import type { ComponentType } from "preact";
import { useEffect } from "preact/hooks";
import { OwnPage } from "../account/own-page";
import { useMembership } from "../api/membership";
import { useSpace } from "../api/names";
import type { Schemas } from "../api/types";
import { useGet } from "../api/use";
import { FilesOf } from "../files/files-of";
import { later } from "../parts/loading/later";
import { Show } from "../parts/loading/loaded";
import { Skeleton } from "../parts/loading/skeleton";
import { Page } from "../parts/page/page";
import { navigate, type PageProps } from "../shell/router";
import { useStore } from "../store";
import { words } from "../words/words";
import { type OpenDraft, useOpenDraft } from "./write/draft/open-draft";
import { SavedNote } from "./write/draft/saved-note";
import { STEPS, type StepName } from "./write/draft/use-step";
import { StepList } from "./write/step-list";
import { TextStep } from "./write/text/text-step";

const text = words<typeof import("../words/write.en.json")>("write");

/** What every step gets. */
export interface StepProps {
  open: OpenDraft;
  settings: Schemas["SpaceSettings"];
  member: Schemas["OwnSpace"] | null;
}

const waiting = <Skeleton rows={2} lines={3} />;
const VIEWS: Record<StepName, ComponentType<StepProps>> = {
  text: TextStep,
  vote: later(() => import("./write/vote/vote-step"), ["rules"], waiting),
  time: later(() => import("./write/time/time-step"), ["rules"], waiting),
  actions: later(() => import("./write/actions/actions-step"), ["actions", "roles", "rules"], waiting),
  check: later(() => import("./write/check/check-step"), ["actions", "roles", "rules"], waiting),
};

/** A draft, step by step, until it is published. */
export default function Draft({ params: { id = "" }, query }: PageProps) {
  const step = stepOf(query.get("step"));
  return <OwnPage title={text(`step.${step}.title`)}>{() => <Steps id={id} step={step} />}</OwnPage>;
}

function Steps({ id, step }: { id: string; step: StepName }) {
  const open = useOpenDraft(id);
  return (
    <Page
      title={text(`step.${step}.title`)}
      lead={text.find(`step.${step}.lead`)}
      above={open.data && <SpaceName id={open.data.proposal.value.spaceId} />}
      narrow
    >
      <StepList id={id} current={step === "actions" ? "check" : step} />
      <Show of={open} waiting={<Skeleton rows={2} lines={3} />}>
        {(draft) => <Opened key={step} step={step} open={draft} />}
      </Show>
    </Page>
  );
}

function Opened({ step, open }: { step: StepName; open: OpenDraft }) {
  const { id, spaceId, state } = useStore(open.proposal);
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
    <Show of={settings} waiting={<Skeleton rows={2} lines={3} />}>
      {(version) =>
        isKnown ? (
          <FilesOf space={space}>
            <View open={open} settings={version.settings} member={member} />
            <SavedNote open={open} />
          </FilesOf>
        ) : (
          <Skeleton rows={2} lines={3} />
        )
      }
    </Show>
  ) : null;
}

function SpaceName({ id }: { id: string }) {
  return <span dir="auto">{useSpace(id)?.name ?? "\u00a0"}</span>;
}

function stepOf(asked: string | null): StepName {
  return asked === "actions" ? asked : (STEPS.find((step) => step === asked) ?? "text");
}
