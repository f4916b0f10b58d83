import { useState } from "preact/hooks";
import { api } from "../../api/client";
import { Problem } from "../../api/problem";
import { useGet } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { ButtonLink } from "../../components/form/button";
import { UndoNotice } from "../../components/list/undo-notice";
import { Await } from "../../components/loading/await";
import { Skeleton } from "../../components/loading/skeleton";
import { Notice } from "../../components/page/notice";
import { messages } from "../../i18n/messages";
import { SpaceRules } from "../../rules/space-rules";
import type { PageProps } from "../../shell/router";
import { SpaceSettingsLayout } from "./layout";
import type { ManagedSpace } from "./managed-space";
import { RulesForm } from "./rules/rules-form";
import { threeWayMerge } from "./rules/three-way-merge";

const text = messages<typeof import("../../i18n/manage-rules.en.json")>("manage-rules");
type Settings = Schemas["SpaceSettings"];

/** The settings page that edits a space's rules, which apply to future votes. */
export default function RulesPage({ params: { slug = "" } }: PageProps) {
  return (
    <SpaceSettingsLayout slug={slug} part="rules">
      {(managed) => <RulesEditor managed={managed} />}
    </SpaceSettingsLayout>
  );
}

function RulesEditor({ managed: { space } }: { managed: ManagedSpace }) {
  const path = { idOrSlug: space.slug };
  const current = useGet("/api/v1/spaces/{idOrSlug}/settings", { path });
  const [saved, setSaved] = useState<{ before: Settings; etag: string | null } | "undone" | null>(null);
  const put = (body: Settings, ifMatch: string | null) =>
    api.put("/api/v1/spaces/{idOrSlug}/settings", { path, body, ifMatch });
  const save = async (next: Settings, old: Settings) => {
    const stored = await put(next, current.etag)
      .then(({ etag }) => ({ before: old, etag }))
      .catch((problem) => mergeAndSave(next, old, problem));
    setSaved(stored);
    current.reload();
  };
  /** Merges with a concurrent edit. Only changes to the same rule conflict. */
  const mergeAndSave = async (next: Settings, old: Settings, problem: unknown) => {
    if (!(problem instanceof Problem && problem.code === "precondition-failed")) {
      throw problem;
    }
    const { data, etag } = await api.get("/api/v1/spaces/{idOrSlug}/settings", { path });
    const merged = threeWayMerge(old, next, data.settings);
    if (merged === null) {
      throw problem;
    }
    return { before: data.settings, etag: (await put(merged, etag)).etag };
  };
  const undo = async ({ before, etag }: { before: Settings; etag: string | null }) => {
    await put(before, etag);
    setSaved("undone");
    current.reload();
  };
  return (
    <Await of={current} fallback={<Skeleton rows={6} lines={3} />}>
      {({ settings, version }) =>
        settings.onlyByProposal ? (
          <>
            <Notice
              icon="vote"
              remedy={<ButtonLink kind="small" label={text("write")} href={`/write?space=${space.slug}`} />}
            >
              {text("only-by-proposal")}
            </Notice>
            <SpaceRules space={space} settings={settings} />
          </>
        ) : (
          <div class="stack">
            {saved === "undone" && <UndoNotice key="undone">{text("undone")}</UndoNotice>}
            {saved !== null && saved !== "undone" && (
              <UndoNotice key={saved.etag} undo={text("undo")} onUndo={() => undo(saved)}>
                {text("saved")}
              </UndoNotice>
            )}
            <RulesForm key={version} space={space} settings={settings} onSave={(next) => save(next, settings)} />
          </div>
        )
      }
    </Await>
  );
}
