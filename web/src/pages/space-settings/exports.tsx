import { api } from "../../api/client";
import { useList } from "../../api/queries";
import { saveFile } from "../../components/file/save-file";
import { ActionButton } from "../../components/form/action-button";
import { PagedList } from "../../components/list/paged-list";
import { CardStateBadge, type VoteCardProps } from "../../components/list/vote-card-view";
import { Section } from "../../components/page/page";
import { RelativeTime } from "../../components/text/time";
import { useSummary } from "../../connected/vote-card";
import { messages } from "../../i18n/messages";
import { canManage } from "../../rules/roles";
import type { PageProps } from "../../shell/router";
import { SpaceSettingsLayout } from "./layout";

const text = messages<typeof import("../../i18n/manage.en.json")>("manage");
const FORMATS = ["xlsx", "csv"] as const;
type Format = (typeof FORMATS)[number];

/** The page that downloads a space's members, results and ballots as spreadsheets. */
export default function ExportsPage({ params: { slug = "" } }: PageProps) {
  return (
    <SpaceSettingsLayout slug={slug} part="exports">
      {({ space, role }) => (
        <>
          <Section title={text("part.members")}>
            <p>{text(canManage(role) ? "exports.members.all" : "exports.members")}</p>
            <DownloadButtons about={text("part.members")} load={(format) => loadMembers(slug, format)} />
          </Section>
          <VoteExports spaceId={space.id} />
        </>
      )}
    </SpaceSettingsLayout>
  );
}

const loadMembers = (idOrSlug: string, format: Format) =>
  api.file("/api/v1/spaces/{idOrSlug}/members/export", { path: { idOrSlug }, query: { format } });
const loadResult = (id: string, format: Format) =>
  api.file("/api/v1/proposals/{id}/result/export", { path: { id }, query: { format } });
const loadBallots = (id: string, format: Format) =>
  api.file("/api/v1/proposals/{id}/ballots/export", { path: { id }, query: { format, names: true } });

function DownloadButtons({ about, load }: { about: string; load(format: Format): Promise<File> }) {
  return (
    <p class="row manage-files">
      {FORMATS.map((format) => (
        <ActionButton
          kind="small"
          key={format}
          ariaLabel={`${text(`exports.${format}`)}: ${about}`}
          onPress={() => load(format).then(saveFile)}
        >
          {text(`exports.${format}`)}
        </ActionButton>
      ))}
    </p>
  );
}

const WITHOUT_RESULT = ["DRAFT", "SIGNING", "PENDING", "ACTIVE", "TALLYING", "HELD", "CANCELED"];

function VoteState(vote: VoteCardProps) {
  return <CardStateBadge {...vote} summary={useSummary(vote, vote.state === "DEFEATED")} />;
}

function VoteExports({ spaceId }: { spaceId: string }) {
  const all = useList("/api/v1/proposals", { query: { spaceId, sort: "-endsAt", limit: 50 } });
  const votes = { ...all, data: all.data?.filter(({ state }) => !WITHOUT_RESULT.includes(state)) ?? null };
  return votes.data?.length === 0 ? null : (
    <Section title={text("exports.votes")}>
      <PagedList of={votes} lines={3} empty={null}>
        {({ id, title, state, system, endsAt }) => (
          <div class="card">
            <h3 dir="auto">
              <a href={`/p/${id}`}>{title}</a>
            </h3>
            <div class="facts">
              <VoteState {...{ id, title, state, system, endsAt }} />
              <RelativeTime at={endsAt} />
            </div>
            <div class="manage-exports">
              <span>{text("exports.result")}</span>
              <DownloadButtons
                about={`${text("exports.result")}, ${title}`}
                load={(format) => loadResult(id, format)}
              />
              <span>{text("exports.ballots")}</span>
              <DownloadButtons
                about={`${text("exports.ballots")}, ${title}`}
                load={(format) => loadBallots(id, format)}
              />
            </div>
          </div>
        )}
      </PagedList>
    </Section>
  );
}
