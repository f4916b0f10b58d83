import { useState } from "preact/hooks";
import { api } from "../../../../api/client";
import type { Schemas } from "../../../../api/types";
import { canHash } from "../../../../audit/sha256";
import { ActionButton } from "../../../../components/form/action-button";
import { Notice } from "../../../../components/page/notice";
import { messages } from "../../../../i18n/messages";
import { CodeForm } from "../../../../secret/code-form";
import { keep, kept } from "../../../../secret/device-store";
import { TrusteeKeys } from "../../../../secret/trustee-code";

const text = messages<typeof import("../../../../i18n/secret.en.json")>("secret");

/** With more, checking takes a phone too long. */
const MAX_BALLOTS_FOR_PHONES = 2000;

interface Props {
  proposal: Schemas["Proposal"];
  userId: string;
  ballots: number;
  onSent(): void;
}

/** The trustee's button. It asks for the code only if this device does not have it. */
export default function OpenResult({ proposal: { id, title, body, choices, rules }, userId, ballots, onSent }: Props) {
  const [step, setStep] = useState<"ready" | "code" | "refused">("ready");
  const [percent, setPercent] = useState<number | null>(null);

  const shareOf = async (codes: readonly string[]) => {
    const { data } = await api.get("/api/v1/proposals/{id}/secret/share", { path: { id } });
    return Promise.any(codes.map(async (code) => (await TrusteeKeys.of(code)).open(data.share))).catch(() => null);
  };
  const open = async () => {
    const share = await shareOf(kept(`codes/${userId}`));
    if (share === null) {
      return setStep("code");
    }
    const { openTotals } = await import("../../../../secret/open-totals");
    const vote = { id, title, body, choices, rules: rules ?? {} };
    const isSent = await openTotals(vote, share, (part) => setPercent(Math.floor(part * 100))).finally(() =>
      setPercent(null),
    );
    isSent ? onSent() : setStep("refused");
  };
  const openWith = (code: string) => {
    keep(`codes/${userId}`, code);
    return open();
  };

  if (step === "refused" || !canHash()) {
    return (
      <Notice tone="danger">
        <p role="alert">{text(canHash() ? "refused" : "needs-https")}</p>
      </Notice>
    );
  }
  return (
    <div class="stack">
      <p>{text("open.hint")}</p>
      {ballots > MAX_BALLOTS_FOR_PHONES && (
        <p>
          {text("open.command")}{" "}
          <code class="hash">{`./dao secret open ${location.origin}/p/${id} trustee-recovery-sheet.txt`}</code>
        </p>
      )}
      {step === "code" ? (
        <>
          <p>{text("code.needed")}</p>
          <CodeForm
            action={text("open")}
            isRight={async (code) => (await shareOf([code])) !== null}
            onCode={openWith}
          />
          <p class="quiet small">{text("code.lost")}</p>
        </>
      ) : (
        <div class="row">
          <ActionButton kind="primary" onPress={open}>
            {text("open")}
          </ActionButton>
        </div>
      )}
      {percent !== null && <progress max={100} value={percent} aria-label={text("open")} />}
    </div>
  );
}
