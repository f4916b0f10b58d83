import { useCallback, useState } from "preact/hooks";
import { api } from "../../api/client";
import { fetchKeys } from "../../audit/log/public-log";
import type { ArchiveSource } from "../../audit/verify/archive";
import type { Signed, Verification } from "../../audit/verify/verify-vote";
import { Notice } from "../../components/page/notice";
import { Page } from "../../components/page/page";
import { canHash } from "../../crypto/sha256";
import { messages } from "../../i18n/messages";
import type { PageProps } from "../../shell/router";
import { ArchiveCheck } from "./archive-check";
import { ArchivePicker } from "./archive-picker";
import { DownloadedArchive } from "./downloaded-archive";
import { VerifierDownloads } from "./verifier-downloads";

const text = messages<typeof import("../../i18n/check.en.json")>("check");

/** The page that checks an archive from the disk, without an account, or that of the meeting in its address. */
export default function VerifyPage({ query }: PageProps) {
  const [source, setSource] = useState<ArchiveSource | null>(null);
  const id = query.get("meeting") ?? "";
  const download = useCallback(() => api.file("/api/v1/meetings/{id}/floor/archive", { path: { id } }), [id]);
  if (id) {
    return (
      <DownloadedArchive
        id={id}
        isMeeting
        download={download}
        lead={text("meeting.lead")}
        missing={text("meeting.missing")}
      />
    );
  }
  return (
    <Page title={text("file")} lead={text("file.lead")} narrow>
      {canHash() ? <ArchivePicker onPick={setSource} /> : <Notice>{text("needs-https")}</Notice>}
      {source && <ArchiveCheck source={source} isOfLog={isOwn} />}
      <VerifierDownloads />
    </Page>
  );
}

/** The archive of another platform is not compared with this log. */
async function isOwn({ read }: Verification<Signed>): Promise<boolean> {
  return (await fetchKeys()).some((key) => key.startsWith(`${read?.checkpoint.origin}+`));
}
