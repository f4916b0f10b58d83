import { useEffect, useState } from "preact/hooks";
import { api } from "../../../../api/client";
import type { Schemas } from "../../../../api/types";
import { formatFingerprint } from "../../../../audit/log/note";
import { ActionButton } from "../../../../components/form/action-button";
import { ErrorNotice } from "../../../../components/loading/error-notice";
import { Notice } from "../../../../components/page/notice";
import { canHash } from "../../../../crypto/sha256";
import { formatTime } from "../../../../i18n/dates";
import { messages } from "../../../../i18n/messages";
import type { Opening } from "../../../../trustee/open-totals";
import { storedCodesOf, storeSheet } from "../../../../trustee/sheet";
import { TrusteeKeys } from "../../../../trustee/trustee-code";
import { CodeForm } from "../../../../trustee/views/code-form";
import { SaveCheckpointButton } from "../../audit/discrepancies";

const text = messages<typeof import("../../../../i18n/secret.en.json")>("secret");

/** With more ballots, the check is too slow on a phone, so the page suggests the command line. */
const MAX_BALLOTS_FOR_PHONES = 2000;

interface Props {
  proposal: Schemas["Proposal"];
  userId: string;
  ballots: number;
  onSent(): void;
}

type Step = "checking" | "code" | (Opening & { keys: TrusteeKeys }) | Error;

/** Lets a trustee (key holder) help decrypt a secret result, after the browser has verified the ballots. */
export default function DecryptResultPanel({
  proposal: { id, title, body, choices, rules },
  userId,
  ballots,
  onSent,
}: Props) {
  const [step, setStep] = useState<Step>("checking");
  const [percent, setPercent] = useState(0);
  const findOwnShare = async (codes: readonly string[]) => {
    const { share } = (await api.get("/api/v1/proposals/{id}/secret/share", { path: { id } })).data;
    const tried = codes.map((code) =>
      TrusteeKeys.of(code).then((keys) => keys.open(share).then(() => ({ keys, share }))),
    );
    return Promise.any(tried).catch(() => null);
  };
  const verifyBallots = async (): Promise<Step> => {
    const own = await findOwnShare(storedCodesOf(userId));
    if (own === null) {
      return "code";
    }
    const { checkOpening } = await import("../../../../trustee/open-totals");
    const vote = { id, title, body, choices, rules: rules ?? {} };
    return {
      ...(await checkOpening(vote, own.keys, own.share, (part) => setPercent(Math.floor(part * 100)))),
      keys: own.keys,
    };
  };
  const check = () => {
    setStep("checking");
    return verifyBallots().then(setStep, setStep);
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: once for each vote
  useEffect(() => void (canHash() && check()), [id]);

  if (!canHash()) {
    return <Notice tone="danger">{text("needs-https")}</Notice>;
  }
  return (
    <div class="stack">
      <p>{text("open.hint")}</p>
      {ballots > MAX_BALLOTS_FOR_PHONES && (
        <p>
          {text("open.command")}{" "}
          <code class="hash">{`./dao secret open ${location.origin}/p/${id} ${text("sheet.file")}.txt`}</code>
        </p>
      )}
      {step === "checking" ? (
        <progress max={100} value={percent} aria-label={text("open")} />
      ) : step === "code" ? (
        <>
          <p>{text("code.needed")}</p>
          <CodeForm
            action={text("code.use")}
            isRight={async (code) => (await findOwnShare([code])) !== null}
            onSheet={(sheet) => {
              storeSheet(sheet, userId);
              return check();
            }}
          />
          <p class="quiet small">{text("code.lost")}</p>
        </>
      ) : step instanceof Error ? (
        <ErrorNotice problem={step} reload={check} />
      ) : (
        <DecryptionStep opening={step} keys={step.keys} onSent={onSent} recheck={check} />
      )}
    </div>
  );
}

interface DecryptionStepProps {
  opening: Opening;
  keys: TrusteeKeys;
  onSent(): void;
  recheck(): Promise<void>;
}

function DecryptionStep({ opening, keys, onSent, recheck }: DecryptionStepProps) {
  if ("refusal" in opening) {
    return (
      <Notice tone="danger">
        <p role="alert">
          {text(`refused.${opening.refusal}`)} {text("refused")}
        </p>
        {opening.refusal === "log" && <SaveCheckpointButton onForgotten={recheck} />}
      </Notice>
    );
  }
  if ("newKey" in opening) {
    const accept = () => {
      keys.memory.rememberLogKey(opening.newKey);
      return recheck();
    };
    return (
      <Notice tone="danger">
        <p role="alert">{text("new-key")}</p>
        <code class="hash">{formatFingerprint(opening.newKey)}</code>
        <p class="row">
          <ActionButton kind="small danger" onPress={accept}>
            {text("new-key.accept")}
          </ActionButton>
        </p>
      </Notice>
    );
  }
  return (
    <>
      <p role="status">
        <strong>{text("open.found", { ballots: opening.ballots, time: formatTime(new Date(opening.endsAt)) })}</strong>
      </p>
      <p>{text("open.once")}</p>
      <div class="row">
        <ActionButton kind="primary" onPress={() => opening.send().then(onSent)}>
          {text("open")}
        </ActionButton>
      </div>
    </>
  );
}
