import "../../chunks/ballot";
import { useRef, useState } from "preact/hooks";
import { account } from "../../../api/account/session";
import { api } from "../../../api/client";
import type { Problem } from "../../../api/problem";
import type { Schemas } from "../../../api/types";
import { preferOwnReceipt } from "../../../audit/own-receipt";
import { type KeptReceipt, readReceipt } from "../../../audit/receipt";
import { Findings } from "../../../audit/verify/findings";
import { isGenuineReceipt, receiptStatusInLog, receiptStatusInResult } from "../../../audit/verify/verify-receipt";
import { ChoiceSummary } from "../../../ballots/choice-summary";
import { ActionButton } from "../../../components/form/action-button";
import { useId } from "../../../components/form/use-id";
import { Notice } from "../../../components/page/notice";
import { Time } from "../../../components/text/time";
import { type DisplayError, useDescribeError } from "../../../i18n/errors";
import { messages } from "../../../i18n/messages";
import { useStore } from "../../../store";
import { ballotSpecOf } from "../vote/ballot-spec";
import { signedBallots } from "../vote/cast/send-ballot";
import { Discrepancies } from "./discrepancies";
import type { Verifier } from "./use-verifier";

const text = messages<typeof import("../../../i18n/check.en.json")>("check");

interface Props {
  proposal: Schemas["Proposal"];
  /** Null until the vote is decided. */
  verifier: Verifier | null;
}

interface CheckedReceipt {
  receipt: Schemas["Receipt"];
  findings: Findings;
  /** The ballot's status in the log or the result. Null if it could not be looked up. */
  place: "counted" | "replaced" | "outdated" | "logged" | "unlabelled" | "unlogged" | null;
}

/** Verifies a ballot receipt, the user's own or from a file. Shows its choice only if the check passes. */
export default function ReceiptCheck({ proposal, verifier }: Props) {
  const me = useStore(account);
  const [signed] = signedBallots(proposal.id);
  const voterId = signed?.receipt.voterId ?? me?.id;
  const describeError = useDescribeError();
  const id = useId();
  const field = useRef<HTMLInputElement>(null);
  const [checked, setChecked] = useState<CheckedReceipt | null>(null);
  const [error, setError] = useState<string | null>(null);

  const check = async (find: () => Promise<KeptReceipt | null>, ifNone = text("receipt.none")) => {
    setError(null);
    setChecked(null);
    try {
      const kept = await find();
      if (kept === null) {
        setError(ifNone);
        return;
      }
      const findings = new Findings();
      const place = (await isGenuineReceipt(kept, proposal, findings))
        ? await ballotStatusOf(kept, verifier, findings)
        : null;
      setChecked({ receipt: kept.receipt, findings, place });
    } catch (failure) {
      setError(describeError(failure as DisplayError));
    }
  };
  const checkMine = (voterId: string) => {
    // Clear the file input, or the verdict would seem to be about that file.
    if (field.current) {
      field.current.value = "";
    }
    return check(async () => {
      if (signed && voterId !== me?.id) {
        return signed;
      }
      const stored = await api
        .get("/api/v1/proposals/{id}/ballot", { path: { id: proposal.id } })
        .catch((problem: Problem) => (problem.status === 404 ? null : Promise.reject(problem)));
      return preferOwnReceipt(stored?.data ?? signed ?? null, { proposalId: proposal.id, voterId });
    }, text("receipt.no-vote"));
  };

  return (
    <div class="stack">
      <p>{text("receipt.hint")}</p>
      {voterId && (
        <p class="row">
          <ActionButton onPress={() => checkMine(voterId)}>{text("receipt.mine")}</ActionButton>
        </p>
      )}
      <div class="field">
        <label for={id}>{text("receipt.file")}</label>
        <input
          id={id}
          ref={field}
          type="file"
          accept=".json,application/json"
          onChange={({ currentTarget }) => {
            const file = currentTarget.files?.[0];
            if (file) {
              void check(() => readReceipt(file));
            }
          }}
        />
      </div>
      <div role="status">
        {error && <p class="error">{error}</p>}
        {checked && <Verdict proposal={proposal} {...checked} />}
      </div>
    </div>
  );
}

async function ballotStatusOf(
  kept: KeptReceipt,
  verifier: Verifier | null,
  findings: Findings,
): Promise<CheckedReceipt["place"]> {
  if (verifier === null) {
    const place = await receiptStatusInLog(kept, findings);
    return place !== "unlogged" && (await isOutdated(kept.receipt)) ? "outdated" : place;
  }
  const { read, findings: ofVote } = await verifier.run();
  findings.require(ofVote.wrong.size === 0, "receipt-vote");
  return read && receiptStatusInResult(kept, read, findings);
}

/** Whether the user has cast a later ballot. The log names no voters, so others cannot tell before the result. */
async function isOutdated({ proposalId, voterId, revision }: Schemas["Receipt"]): Promise<boolean> {
  if (account.value?.id !== voterId) {
    return false;
  }
  const { data } = await api.get("/api/v1/proposals/{id}/ballot/status", { path: { id: proposalId } });
  return (data.ballot?.revision ?? 0) > revision;
}

function Verdict({ proposal, receipt, findings, place }: CheckedReceipt & Pick<Props, "proposal">) {
  if (place === null || findings.wrong.size > 0) {
    return <Discrepancies verdict={text("receipt.failed")} findings={findings} />;
  }
  const isOfOwnWallet = signedBallots(proposal.id).some((own) => own.receipt.voterId === receipt.voterId);
  const isOfOther = !isOfOwnWallet && account.value !== null && account.value.id !== receipt.voterId;
  const isGood = (place === "counted" || place === "logged") && !isOfOther;
  return (
    <div class="stack">
      <Notice icon={isGood ? "check" : "alert"} tone={isGood ? "good" : "info"}>
        <p>
          <strong>{text(`receipt.${place}`)}</strong>
        </p>
        {isOfOther && <p>{text("receipt.of-other")}</p>}
      </Notice>
      {place !== "unlogged" && (
        <div class="ballot-paper">
          <ChoiceSummary {...ballotSpecOf(proposal)} choice={receipt.choice} />
          <p class="quiet small">
            <Time at={receipt.castAt} />
          </p>
        </div>
      )}
    </div>
  );
}
