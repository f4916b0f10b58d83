import { useState } from "preact/hooks";
import { fetchKeys } from "../../audit/log/public-log";
import type { ArchiveSource } from "../../audit/verify/archive";
import type { Verification } from "../../audit/verify/verify-vote";
import { Notice } from "../../components/page/notice";
import { Page } from "../../components/page/page";
import { canHash } from "../../crypto/sha256";
import { messages } from "../../i18n/messages";
import { ArchiveCheck } from "./archive-check";
import { ArchivePicker } from "./archive-picker";
import { VerifierDownloads } from "./verifier-downloads";

const text = messages<typeof import("../../i18n/check.en.json")>("check");

/** The page that checks an archive from the disk, without an account. */
export default function VerifyPage() {
  const [source, setSource] = useState<ArchiveSource | null>(null);
  return (
    <Page title={text("file")} lead={text("file.lead")} narrow>
      {canHash() ? <ArchivePicker onPick={setSource} /> : <Notice>{text("needs-https")}</Notice>}
      {source && <ArchiveCheck source={source} isOfLog={isOwn} />}
      <VerifierDownloads />
    </Page>
  );
}

/** The archive of another platform is not compared with this log. */
async function isOwn({ read }: Verification): Promise<boolean> {
  return (await fetchKeys()).some((key) => key.startsWith(`${read?.checkpoint.origin}+`));
}
