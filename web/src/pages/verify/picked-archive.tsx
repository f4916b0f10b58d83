import { useState } from "preact/hooks";
import { api } from "../../api/client";
import { fetchKeys } from "../../audit/log/public-log";
import type { ArchiveSource } from "../../audit/verify/files/archive";
import type { SignedArchive, Verification } from "../../audit/verify/verify-vote";
import { Notice } from "../../components/page/notice";
import { canHash } from "../../crypto/sha256";
import { messages } from "../../i18n/messages";
import { ArchiveCheck } from "./archive-check";
import { ArchivePicker } from "./archive-picker";
import type { CheckedArchive } from "./check-archive";
import { VerifierDownloads } from "./verifier-downloads";

const text = messages<typeof import("../../i18n/check.en.json")>("check");

/** Verifies an archive from the disk. `expected` is the id of the vote or meeting in the page's URL. */
export function PickedArchive({ expected }: { expected?: string }) {
  const [source, setSource] = useState<ArchiveSource | null>(null);
  const [checked, setChecked] = useState<CheckedArchive | null>(null);
  const id = checked?.vote ? checked.vote.id : checked?.verified.read?.id;
  const pick = (next: ArchiveSource) => {
    setChecked(null);
    setSource(next);
  };
  return (
    <>
      <div class="stack">
        {canHash() ? <ArchivePicker onPick={pick} /> : <Notice>{text("needs-https")}</Notice>}
        <div role="alert">
          {expected && id && id !== expected.toLowerCase() && <Notice tone="danger">{text("file.other")}</Notice>}
        </div>
      </div>
      {source && (
        <ArchiveCheck
          source={source}
          shouldCheckLog={isFromThisPlatform}
          spaceNameOf={spaceNameOf}
          onChecked={setChecked}
        />
      )}
      <VerifierDownloads after={checked} />
    </>
  );
}

/** Whether the archive comes from this platform. Other archives are not compared with its log. */
async function isFromThisPlatform({ read }: Verification<SignedArchive>): Promise<boolean> {
  return (await fetchKeys()).some((key) => key.startsWith(`${read?.checkpoint.origin}+`));
}

export const spaceNameOf = (idOrSlug: string): Promise<string | null> =>
  api.get("/api/v1/spaces/{idOrSlug}", { path: { idOrSlug } }).then(
    ({ data }) => data.name,
    () => null,
  );
