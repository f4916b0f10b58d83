import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { Problem } from "../../api/problem";
import { saveFile } from "../../components/file/save-file";
import { Button } from "../../components/form/button";
import { Await } from "../../components/loading/await";
import { Skeleton } from "../../components/loading/skeleton";
import { Notice } from "../../components/page/notice";
import { Section } from "../../components/page/page";
import { canHash } from "../../crypto/sha256";
import { messages } from "../../i18n/messages";
import { ArchiveCheck, type ArchiveCheckProps } from "./archive-check";
import { type CheckedArchive, requireArchiveOf } from "./check-archive";
import { useLoaded } from "./use-loaded";
import { VerifierDownloads } from "./verifier-downloads";

const text = messages<typeof import("../../i18n/check.en.json")>("check");

interface Props extends Pick<ArchiveCheckProps, "spaceNameOf" | "loadNames"> {
  /** The id of the vote or meeting whose archive is expected. */
  id: string;
  isMeeting: boolean;
  download(): Promise<File>;
  /** Shown if the platform has no such archive for this reader. */
  missing: ComponentChildren;
  /** Shown after an archive that has passed. */
  children?(archive: File): ComponentChildren;
}

/** Downloads an archive from this platform, verifies it, and offers to save it. */
export function DownloadedArchive({ id, isMeeting, download, missing, children, ...more }: Props) {
  const loaded = useLoaded(download, id);
  const [checked, setChecked] = useState<CheckedArchive | null>(null);
  if ((loaded.problem as Problem | null)?.code === "not-found") {
    return <>{missing}</>;
  }
  return (
    <Await of={loaded} fallback={<Skeleton rows={3} lines={3} />}>
      {(archive) => (
        <>
          {canHash() ? (
            <ArchiveCheck
              {...more}
              source={archive}
              shouldCheckLog={requireArchiveOf(id, isMeeting)}
              onChecked={setChecked}
            >
              {children?.(archive)}
            </ArchiveCheck>
          ) : (
            <Notice>{text("needs-https")}</Notice>
          )}
          <Section title={text("archive")}>
            <p class="row">
              <Button icon="download" label={text("archive.save")} onClick={() => saveFile(archive)} />
            </p>
          </Section>
          <VerifierDownloads after={checked} />
        </>
      )}
    </Await>
  );
}
