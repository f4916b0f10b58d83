import { useEffect, useState } from "preact/hooks";
import { api } from "../../api/client";
import type { Problem } from "../../api/problem";
import type { Verification } from "../../audit/verify/verify-vote";
import { saveFile } from "../../components/file/save-file";
import { ErrorNotice } from "../../components/loading/error-notice";
import { Skeleton } from "../../components/loading/skeleton";
import { Notice } from "../../components/page/notice";
import { Page, Section } from "../../components/page/page";
import { Icon } from "../../components/picture/icon";
import { canHash } from "../../crypto/sha256";
import { messages } from "../../i18n/messages";
import type { PageProps } from "../../shell/router";
import { useLinkToken } from "../mail-links/use-link-token";
import { ArchiveCheck } from "./archive-check";
import { VerifierDownloads } from "./verifier-downloads";

const text = messages<typeof import("../../i18n/check.en.json")>("check");

/** The page behind an auditor's link: one vote, checked from its archive. */
export default function AuditorPage({ params: { id = "" } }: PageProps) {
  const auditorLink = useLinkToken();
  const [archive, setArchive] = useState<File | null>(null);
  const [problem, setProblem] = useState<Problem | null>(null);
  const load = () => {
    setProblem(null);
    api
      .file("/api/v1/proposals/{id}/ballots/export/archive", { path: { id }, auditorLink })
      .then(setArchive, setProblem);
  };
  useEffect(load, [id, auditorLink]);
  const isOfLog = ({ findings }: Verification, archived: string) => {
    findings.require(archived === id, "wording");
    return archived === id;
  };
  return (
    <Page title={text("title")} lead={text("auditor.lead")} narrow>
      {problem?.code === "not-found" ? (
        <Notice icon="lock">{text("auditor.closed")}</Notice>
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
