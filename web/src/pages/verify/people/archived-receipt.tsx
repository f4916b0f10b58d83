import "../../chunks/verdict";
import "../../chunks/ballot";
import { useState } from "preact/hooks";
import type { Schemas } from "../../../api/types";
import { readReceipt } from "../../../audit/receipt";
import type { NamesById } from "../../../audit/register/people-file";
import type { ArchiveSource } from "../../../audit/verify/files/archive";
import { ChoiceSummary } from "../../../ballots/choice-summary";
import { Notice } from "../../../components/page/notice";
import { Section } from "../../../components/page/page";
import { Time } from "../../../components/text/time";
import type { VotingSystem } from "../../../count/model";
import { choiceName } from "../../../i18n/choice-name";
import { messages } from "../../../i18n/messages";
import { Discrepancies } from "../../proposal/audit/discrepancies";
import { FileField } from "./file-field";
import type { ReceiptLookup } from "./receipt-lookup";

const text = messages<typeof import("../../../i18n/auditor.en.json")>("auditor");
const checkText = messages<typeof import("../../../i18n/check.en.json")>("check");

export interface VerifiedArchive {
  source: ArchiveSource;
  names: NamesById;
}

interface Props {
  /** The archive to look in; null if there is none for this vote, and "failed" if it does not pass its checks. */
  find(voteId: string): Promise<VerifiedArchive | "failed" | null>;
  /** Whether the log or a fingerprint ties the archive to the platform. */
  isAnchored: boolean;
}

type Outcome = (ReceiptLookup & VerifiedArchive & { receipt: Schemas["Receipt"] }) | { refusal: string };

/** Lets an auditor check a member's receipt file against the archive of its vote or meeting. */
export default function ArchivedReceipt({ find, isAnchored }: Props) {
  const [outcome, setOutcome] = useState<Outcome | null>(null);
  const check = async (file: File): Promise<Outcome> => {
    const kept = await readReceipt(file);
    if (kept === null) {
      return { refusal: checkText("receipt.none") };
    }
    const archive = await find(kept.receipt.proposalId);
    if (archive === "failed") {
      return { refusal: text("receipt.unsound") };
    }
    const placed = archive && (await (await import("./receipt-lookup")).findReceiptInArchive(kept, archive.source));
    return archive && placed
      ? { ...archive, ...placed, receipt: kept.receipt }
      : { refusal: text("receipt.elsewhere") };
  };
  return (
    <div data-no-report={outcome ? undefined : true}>
      <Section title={checkText("receipt")}>
        <div class="stack">
          <FileField label={text("receipt.file")} hint={checkText("receipt.hint")} read={check} onRead={setOutcome} />
          <div role="status">{outcome && <ReceiptVerdict outcome={outcome} isAnchored={isAnchored} />}</div>
        </div>
      </Section>
    </div>
  );
}

function ReceiptVerdict({ outcome, isAnchored }: { outcome: Outcome; isAnchored: boolean }) {
  if ("refusal" in outcome) {
    return <p class="error">{outcome.refusal}</p>;
  }
  const { receipt, findings, vote, place, names } = outcome;
  if (place === null || findings.wrong.size > 0) {
    return <Discrepancies verdict={checkText("receipt.failed")} findings={findings} />;
  }
  const isGood = place === "counted" && isAnchored;
  const { title, rules, choices, result } = vote;
  return (
    <div class="stack">
      <Notice icon={isGood ? "check" : "alert"} tone={isGood ? "good" : "info"}>
        <p>
          <strong>{checkText(`receipt.${place}`)}</strong>
        </p>
        <p>{text("receipt.whose", { name: names.get(receipt.voterId)?.name ?? receipt.voterId, title })}</p>
        {!isAnchored && <p>{text("receipt.unconfirmed")}</p>}
      </Notice>
      <div class="ballot-paper" data-no-report>
        <ChoiceSummary
          system={result.system as VotingSystem}
          rules={rules}
          choices={choices.map(choiceName)}
          choice={receipt.choice}
        />
        <p class="quiet small">
          <Time at={receipt.castAt} />
        </p>
      </div>
    </div>
  );
}
