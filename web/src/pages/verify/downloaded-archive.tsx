import { useEffect, useState } from "preact/hooks";
import type { Problem } from "../../api/problem";
import type { Signed, Verification } from "../../audit/verify/verify-vote";
import { saveFile } from "../../components/file/save-file";
import { ErrorNotice } from "../../components/loading/error-notice";
import { Skeleton } from "../../components/loading/skeleton";
import { Notice } from "../../components/page/notice";
import { Page, Section } from "../../components/page/page";
import { Icon } from "../../components/picture/icon";
import { canHash } from "../../crypto/sha256";
import { messages } from "../../i18n/messages";
import { ArchiveCheck } from "./archive-check";
import { VerifierDownloads } from "./verifier-downloads";

const text = messages<typeof import("../../i18n/check.en.json")>("check");

interface Props {
  /** The id of the vote or meeting whose archive is expected. */
  id: string;
  isMeeting?: boolean;
  download(): Promise<File>;
  lead: string;
  /** Shown if the platform has no such archive for this reader. */
  missing: string;
}

/** A page that downloads an archive of this platform, checks it, and offers it. */
export function DownloadedArchive({ id, isMeeting = false, download, lead, missing }: Props) {
  const [archive, setArchive] = useState<File | null>(null);
  const [problem, setProblem] = useState<Problem | null>(null);
  const load = () => {
    setProblem(null);
    download().then(setArchive, setProblem);
  };
  useEffect(load, [download]);
  const isOfLog = ({ findings, read }: Verification<Signed>, archived: string) =>
    findings.require(archived === id && (read === null || "votes" in read === isMeeting), "wording");
  return (
    <Page title={text("title")} lead={lead} narrow>
      {problem?.code === "not-found" ? (
        <Notice icon="lock">{missing}</Notice>
      ) : problem ? (
        <ErrorNotice problem={problem} reload={load} />
      ) : archive === null ? (
        <Skeleton rows={3} lines={3} />
      ) : (
        <>
          {canHash() ? <ArchiveCheck source={archive} isOfLog={isOfLog} /> : <Notice>{text("needs-https")}</Notice>}
          <Section title={text("archive")}>
            <p class="row">
              <button type="button" class="button" onClick={() => saveFile(archive)}>
                <Icon name="download" />
                {text("archive.save")}
              </button>
            </p>
          </Section>
          <VerifierDownloads />
        </>
      )}
    </Page>
  );
}
