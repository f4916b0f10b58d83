// The page where members download a meeting's minutes, signed in or with the link from a mail or letter.
import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { saveFile } from "../../../components/file/save-file";
import { ActionButton } from "../../../components/form/action-button";
import { ButtonLink } from "../../../components/form/button";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { Notice } from "../../../components/page/notice";
import { Icon } from "../../../components/picture/icon";
import { formatDate } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";
import type { PageProps } from "../../../shell/router";
import { MeetingLinkGate } from "../../mail-links/meeting-link-gate";
import { MeetingFrame } from "../core/meeting-frame";
import type { LiveMeeting } from "../core/use-meeting";

const text = messages<typeof import("../../../i18n/meeting-minutes.en.json")>("meeting-minutes");

const AuditorLink = lazy(() => import("../../proposal/audit/links/auditor-link"), ["auditor"], null, "at-once");
const MinutesEditor = lazy(() => import("./notes/minutes-editor"), [], <Skeleton rows={3} lines={3} />, "at-once");

export default function MeetingMinutesPage({ params: { id = "" } }: PageProps) {
  return (
    <MeetingLinkGate meetingId={id}>
      {(link) => (
        <MeetingFrame id={id} page="minutes" spaceName={link?.space.name}>
          {(live) => <Minutes live={live} hasOnlyLink={link !== null} />}
        </MeetingFrame>
      )}
    </MeetingLinkGate>
  );
}

interface Props {
  live: LiveMeeting;
  hasOnlyLink: boolean;
}

function Minutes({ live, hasOnlyLink }: Props) {
  const { meeting, offices } = live;
  const { id, state, spaceId, steps, origin } = meeting;
  if (state === "DRAFT" || state === "CANCELED") {
    return <Notice>{text("none")}</Notice>;
  }
  const isFinished = state === "FINISHED";
  const hasArchive = isFinished && !hasOnlyLink && origin?.kind !== "REHEARSAL";
  const canWrite = offices.isChair || offices.isSecretary;
  const saveArchive = async () => saveFile(await api.file("/api/v1/meetings/{id}/floor/archive", { path: { id } }));
  const files = (
    <>
      <Downloads live={live} hasOnlyLink={hasOnlyLink} />
      {steps
        .filter(({ kind }) => kind === "ADDENDUM")
        .map(({ at, text: words }) => (
          <div key={at}>
            <p class="quiet">{text("addendum.of", { date: formatDate(new Date(at)) })}</p>
            <blockquote class="changes" dir="auto">
              {words}
            </blockquote>
          </div>
        ))}
    </>
  );
  return (
    <div class="stack">
      {isFinished && (
        <Notice icon="check" tone="good">
          {text("finished")}
        </Notice>
      )}
      {!isFinished && !canWrite && <p>{text("who")}</p>}
      {canWrite ? <MinutesEditor live={live}>{files}</MinutesEditor> : files}
      {hasArchive && (
        <>
          <div class="row">
            <ActionButton onPress={saveArchive}>{text("archive")}</ActionButton>
            <ButtonLink label={text("archive.check")} href={`/verify?meeting=${id}`} />
          </div>
          <AuditorLink spaceId={spaceId} scope={{ meetingId: id }} />
        </>
      )}
    </div>
  );
}

function Downloads({ live: { meeting, space }, hasOnlyLink }: Props) {
  const [withWeights, setWithWeights] = useState(false);
  const isFinished = meeting.state === "FINISHED";
  const hasWeightedSecret = meeting.items.some(
    ({ voting, votes }) => voting?.rules?.secret && !voting.rules.oneMemberOneVote && votes.length > 0,
  );
  const save = (format: Schemas["DocumentFormat"]) => async () =>
    (await import("./save-meeting-minutes")).saveMeetingMinutes(
      { meeting, slug: space?.slug },
      format,
      withWeights || !hasWeightedSecret,
    );
  return (
    <>
      <div class="row">
        <ActionButton kind={isFinished ? "primary" : ""} onPress={save("PDF")}>
          <Icon name="download" />
          {text(isFinished ? "pdf" : "pdf.draft")}
        </ActionButton>
        <ActionButton onPress={save("DOCX")}>
          <Icon name="download" />
          {text("docx")}
        </ActionButton>
      </div>
      {hasWeightedSecret && !hasOnlyLink && (
        <label class="choice">
          <input type="checkbox" checked={withWeights} onChange={() => setWithWeights(!withWeights)} />
          <span>
            <span>{text("with-weights")}</span>
            <span class="hint">{text("with-weights.hint")}</span>
          </span>
        </label>
      )}
    </>
  );
}
