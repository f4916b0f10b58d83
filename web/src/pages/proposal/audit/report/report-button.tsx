import type { RefObject } from "preact";
import { formatFingerprint } from "../../../../audit/log/note";
import type { ArchiveSource } from "../../../../audit/verify/files/archive";
import type { SignedArchive, Verification } from "../../../../audit/verify/verify-vote";
import { ActionButton } from "../../../../components/form/action-button";
import { Icon } from "../../../../components/picture/icon";
import { messages } from "../../../../i18n/messages";
import { saveReport } from "./save-report";

const text = messages<typeof import("../../../../i18n/check.en.json")>("check");

interface Props {
  /** The part of the page to save. Elements marked `data-no-report` are left out. */
  of: RefObject<HTMLElement>;
  title: string;
  /** The name of the space, or else its id. */
  spaceOf(): Promise<string | null>;
}

/** Saves the verification results on the page as an HTML report. */
export function ReportButton({ of, title, spaceOf }: Props) {
  const save = async () => {
    const space = await spaceOf();
    // Wait for the verdict's numbers, which load lazily.
    while (of.current?.querySelector("[data-lazy=true]")) {
      await new Promise((done) => setTimeout(done, 50));
    }
    if (of.current) {
      saveReport(of.current, title, space);
    }
  };
  return (
    <p class="row" data-no-report>
      <ActionButton onPress={save}>
        <Icon name="download" />
        {text("report.save")}
      </ActionButton>
    </p>
  );
}

/** The JSON for a verdict's `data-facts` attribute: the file, source of trust, key and checkpoint that were used. */
export function reportFacts({ read, anchor }: Verification<SignedArchive>, source?: ArchiveSource): string {
  return JSON.stringify([
    [text("report.file"), source instanceof File ? source.name : null],
    [text("report.anchor"), text(`report.anchor.${anchor ?? "none"}`)],
    [text("report.key"), read?.signer && formatFingerprint(read.signer)],
    [
      text("report.checkpoint"),
      read && `${read.checkpoint.origin} · ${read.checkpoint.size} · ${read.checkpoint.root}`,
    ],
  ]);
}
