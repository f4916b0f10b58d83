import { useCallback } from "preact/hooks";
import { api } from "../../api/client";
import { messages } from "../../i18n/messages";
import type { PageProps } from "../../shell/router";
import { useLinkToken } from "../mail-links/use-link-token";
import { DownloadedArchive } from "./downloaded-archive";

const text = messages<typeof import("../../i18n/check.en.json")>("check");

/** The page behind an auditor's link: one vote, checked from its archive. */
export default function AuditorPage({ params: { id = "" } }: PageProps) {
  const auditorLink = useLinkToken();
  const download = useCallback(
    () => api.file("/api/v1/proposals/{id}/ballots/export/archive", { path: { id }, auditorLink }),
    [id, auditorLink],
  );
  return <DownloadedArchive id={id} download={download} lead={text("auditor.lead")} missing={text("auditor.closed")} />;
}
