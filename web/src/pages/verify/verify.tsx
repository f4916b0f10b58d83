import { account } from "../../api/account/session";
import { api } from "../../api/client";
import { useGet } from "../../api/queries";
import { lazy } from "../../components/loading/lazy";
import { Page } from "../../components/page/page";
import { messages } from "../../i18n/messages";
import type { PageProps } from "../../shell/router";
import { useStore } from "../../store";
import { DownloadedArchive } from "./downloaded-archive";
import NoAccess from "./no-access";
import { PickedArchive, spaceNameOf } from "./picked-archive";

const text = messages<typeof import("../../i18n/check.en.json")>("check");

const AuditorLink = lazy(() => import("../proposal/audit/links/auditor-link"), ["auditor"], null, "at-once");

/** The page that verifies an archive from the disk, without an account, or the archive of `?meeting=`. */
export default function VerifyPage({ query }: PageProps) {
  const id = query.get("meeting");
  return id ? (
    <Page title={text("title")} lead={text("meeting.lead")} narrow>
      <MeetingCheck id={id} />
    </Page>
  ) : (
    <Page title={text("file")} lead={text("file.lead")} narrow>
      <PickedArchive />
    </Page>
  );
}

function MeetingCheck({ id }: { id: string }) {
  const me = useStore(account);
  const meeting = useGet(me && "/api/v1/meetings/{id}", { path: { id } }).data;
  return (
    <>
      <DownloadedArchive
        key={me?.id}
        id={id}
        isMeeting
        download={() => api.file("/api/v1/meetings/{id}/floor/archive", { path: { id } })}
        spaceNameOf={spaceNameOf}
        missing={<NoAccess id={id} why={text("meeting.missing")} />}
      />
      {meeting?.state === "FINISHED" && <AuditorLink spaceId={meeting.spaceId} scope={{ meetingId: meeting.id }} />}
    </>
  );
}
