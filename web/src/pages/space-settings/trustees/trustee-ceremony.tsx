import { useEffect, useState } from "preact/hooks";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { fetchLogKey } from "../../../audit/log/public-log";
import { ErrorNotice } from "../../../components/loading/error-notice";
import { Disclosure } from "../../../components/page/disclosure";
import { Notice } from "../../../components/page/notice";
import { ensure, InvalidProofError } from "../../../crypto/invalid-proof";
import { messages } from "../../../i18n/messages";
import { storedValues, storeValue } from "../../../trustee/device-store";
import { storedCodesOf, storeSheet, type TrusteeSheet } from "../../../trustee/sheet";
import { TrusteeKeys, type TrusteeSeat } from "../../../trustee/trustee-code";
import { TrusteeMemory } from "../../../trustee/trustee-memory";
import { CodeForm } from "../../../trustee/views/code-form";
import { FinishedKey } from "./finished-key";
import { RecoverySheet } from "./recovery-sheet";

const text = messages<typeof import("../../../i18n/secret.en.json")>("secret");
interface Props {
  space: Pick<Schemas["Space"], "id" | "name">;
  group: Schemas["TrusteeGroup"];
  userId: string;
  reload(): void;
}

/**
 * The user's part, as a trustee, in generating the key for secret votes (the ceremony). The user saves a recovery code;
 * then this sends their message for each round while the page is open.
 */
export default function TrusteeCeremony({ space, group, userId, reload }: Props) {
  const { id, round, trustees, threshold, certificates, polynomials } = group;
  const index = trustees.findIndex((one) => one.userId === userId) + 1;
  const place: TrusteeSeat = { index, size: trustees.length, threshold, certificates, polynomials };
  const seat = `${id}/${userId}`;
  const [code, setCode] = useRecoveryCode(place, seat, `${space.id}/${userId}`, userId);
  const [problem, setProblem] = useState<Error | null>(null);
  const mustSendMessage = round !== null && trustees[index - 1]?.hasSent === false;

  // biome-ignore lint/correctness/useExhaustiveDependencies: once for each round, and again when the problem is dismissed
  useEffect(() => {
    if (round !== null && mustSendMessage && code !== undefined && problem === null) {
      const send = async () => {
        const message = await messageOf(round, await TrusteeKeys.of(code), place);
        await api.put("/api/v1/spaces/{spaceId}/trustees/{groupId}/message", {
          path: { spaceId: space.id, groupId: id },
          body: { round, message },
        });
      };
      send().catch(setProblem).finally(reload);
    }
  }, [round, mustSendMessage, code, problem]);

  const acceptSheet = async (sheet: TrusteeSheet) => {
    storeSheet(sheet, userId);
    setCode(sheet.code);
  };
  const codeForm = (
    <CodeForm
      action={text("code.use")}
      isRight={async (typed) => (await TrusteeKeys.of(typed)).isOf(place)}
      onSheet={acceptSheet}
    />
  );
  if (problem !== null && mustSendMessage) {
    return problem instanceof InvalidProofError ? (
      <Notice tone="danger">{text("broken")}</Notice>
    ) : (
      <ErrorNotice problem={problem} reload={() => setProblem(null)} />
    );
  }
  if (round === null) {
    return code === undefined ? (
      <Disclosure title={text("code.elsewhere")}>{() => codeForm}</Disclosure>
    ) : (
      <FinishedKey spaceName={space.name} code={code} shownAs={place} />
    );
  }
  if (mustSendMessage && code === undefined) {
    return round === "CERTIFICATE" ? (
      <RecoverySheet spaceName={space.name} seat={seat} onSheet={acceptSheet} />
    ) : (
      <>
        <p>{text("code.needed")}</p>
        {codeForm}
      </>
    );
  }
  return (
    <Notice icon="clock">
      <p role="status">{text("waiting")}</p>
    </Notice>
  );
}

/**
 * The trustee's recovery code: the one that this device used for this group, or a stored one that matches. `seat` and
 * `inSpace` are storage keys, for this user in this group and in this space.
 */
function useRecoveryCode(
  place: TrusteeSeat,
  seat: string,
  inSpace: string,
  userId: string,
): [string | undefined, (code: string) => void] {
  const hasCertificates = place.certificates.length > 0;
  // Reuse a code that has not yet signed a group, as when a replaced trustee restarts the ceremony.
  const unused = storedValues(`begun/${inSpace}`)
    .slice(0, 1)
    .find((one) => !hasCertificates && new TrusteeMemory(one).group === undefined);
  const [code, setCode] = useState(storedValues(seat)[0] ?? unused);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the certificates of a group do not change
  useEffect(() => {
    if (code !== undefined) {
      storeValue(seat, code);
    }
    if (code !== undefined && !hasCertificates) {
      storeValue(`begun/${inSpace}`, code);
    }
    for (const one of code === undefined && hasCertificates ? storedCodesOf(userId) : []) {
      void TrusteeKeys.of(one).then((keys) => keys.isOf(place) && setCode(one));
    }
  }, [code, hasCertificates]);
  return [code, setCode];
}

async function messageOf(round: Schemas["CeremonyRound"], keys: TrusteeKeys, place: TrusteeSeat): Promise<string> {
  if (round !== "SHARE") {
    return round === "CERTIFICATE" ? keys.certificate(place) : keys.polynomial(place);
  }
  const logKey = await fetchLogKey();
  ensure(logKey !== null, "the public log is not signed");
  return keys.share(place, logKey);
}
