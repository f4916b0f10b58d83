import { useEffect, useState } from "preact/hooks";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { ErrorNotice } from "../../../components/loading/error-notice";
import { Disclosure } from "../../../components/page/disclosure";
import { Notice } from "../../../components/page/notice";
import { messages } from "../../../i18n/messages";
import { CodeForm } from "../../../secret/code-form";
import { Broken } from "../../../secret/curve";
import { keep, kept } from "../../../secret/device-store";
import { type Place, TrusteeKeys } from "../../../secret/trustee-code";
import { RecoverySheet } from "./recovery-sheet";

const text = messages<typeof import("../../../i18n/secret.en.json")>("secret");
const STEPS = { CERTIFICATE: "certificate", POLYNOMIAL: "polynomial", SHARE: "share" } as const;

interface Props {
  space: Pick<Schemas["Space"], "id" | "name">;
  group: Schemas["TrusteeGroup"];
  userId: string;
  reload(): void;
}

/** A trustee's own part: the recovery sheet first, then each round by itself while the page is open. */
export function MyPart({ space, group, userId, reload }: Props) {
  const { id, round, trustees, threshold, certificates, polynomials } = group;
  const index = trustees.findIndex((one) => one.userId === userId) + 1;
  const place: Place = { index, size: trustees.length, threshold, certificates, polynomials };
  const seat = `${id}/${userId}`;
  const [code, setCode] = useState(kept(seat)[0]);
  const [problem, setProblem] = useState<Error | null>(null);
  const isDue = round !== null && trustees[index - 1]?.hasSent === false;

  // biome-ignore lint/correctness/useExhaustiveDependencies: once for each round, and again when the problem is dismissed
  useEffect(() => {
    if (round !== null && isDue && code !== undefined && problem === null) {
      const send = async () => {
        const message = await (await TrusteeKeys.of(code))[STEPS[round]](place);
        await api.put("/api/v1/spaces/{spaceId}/trustees/{groupId}/message", {
          path: { spaceId: space.id, groupId: id },
          body: { round, message },
        });
      };
      send().catch(setProblem).finally(reload);
    }
  }, [round, isDue, code, problem]);

  const take = async (typed: string) => {
    keep(seat, typed);
    keep(`codes/${userId}`, typed);
    setCode(typed);
  };
  const codeForm = (
    <CodeForm
      action={text("code.use")}
      isRight={async (typed) => (await TrusteeKeys.of(typed)).isOf(place)}
      onCode={take}
    />
  );
  if (problem !== null && isDue) {
    return problem instanceof Broken ? (
      <Notice tone="danger">{text("broken")}</Notice>
    ) : (
      <ErrorNotice problem={problem} reload={() => setProblem(null)} />
    );
  }
  if (round === null) {
    return code === undefined ? (
      <Disclosure title={text("code.elsewhere")}>{() => codeForm}</Disclosure>
    ) : (
      <Notice icon="check" tone="good">
        {text("code.here")}
      </Notice>
    );
  }
  if (isDue && code === undefined) {
    return round === "CERTIFICATE" ? (
      <RecoverySheet spaceName={space.name} seat={seat} onCode={take} />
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
