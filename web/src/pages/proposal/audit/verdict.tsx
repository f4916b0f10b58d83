import { formatFingerprint } from "../../../audit/log/note";
import type { Verification } from "../../../audit/verify/verify-vote";
import { lazy } from "../../../components/loading/lazy";
import { Notice } from "../../../components/page/notice";
import type { ResultDocument } from "../../../count/model";
import { messages } from "../../../i18n/messages";
import { formatWeight } from "../../../i18n/weights";
import { Discrepancies } from "./discrepancies";
import { FindingList, Hash } from "./findings";

const text = messages<typeof import("../../../i18n/check.en.json")>("check");

const StatementView = lazy(() => import("./statement-view"), ["verdict"], null, "at-once");

/** The overall verdict on a result, with the checks that passed and their limits. */
export function Verdict({ result, findings, read, anchor }: Verification & { result: ResultDocument }) {
  if (read === null || findings.wrong.size > 0) {
    return <Discrepancies verdict={text("failed")} findings={findings} />;
  }
  const { isLogged, scale, secret, admitted, signer, others } = read;
  const limits = [...findings.limits];
  const verdict = !isLogged
    ? "unlogged"
    : anchor === null
      ? "unconfirmed"
      : limits.length > 0
        ? limits.includes("token")
          ? "limited.token"
          : "limited"
        : anchor === "key"
          ? "verified.key"
          : "verified";
  const isProved = verdict.startsWith("verified");
  const { ballots, weight } = result.cast;
  const counted = [
    { title: text("count.sum", { count: Number(ballots), weight: formatWeight(weight, scale) }) },
    ...(secret ? [{ title: text(secret.totals ? "encrypted" : "encrypted.sealed") }] : []),
    { title: text("count.result") },
  ];
  const logged = [
    { title: text("wording"), more: <Hash of={result.rulesHash} /> },
    { title: text("electorate"), more: <Hash of={result.electorateRoot} /> },
    { title: text("ballots") },
    { title: text("result"), more: <Hash of={read.resultHash} /> },
    { title: text("signed"), more: <Hash of={signer && formatFingerprint(signer)} /> },
  ];
  return (
    <div class="stack">
      <Notice icon={isProved ? "check" : "alert"} tone={isProved ? "good" : "info"}>
        <p>
          <strong>{text(verdict)}</strong>
        </p>
        {limits.map((limit) => (
          <p key={limit}>{text(`limit.${limit}`)}</p>
        ))}
        {limits.includes("token") && (
          <ChainCommand id={result.proposalId} isOfThisPlatform={anchor === "log" || anchor === "part-of-log"} />
        )}
        {((isLogged && anchor === "key") || anchor === "part-of-log") && <p>{text(`anchor.${anchor}`)}</p>}
        {read.ofMeeting && <p>{text("meeting.part")}</p>}
      </Notice>
      {read.statement && <StatementView statement={read.statement} blockTime={read.blockTime} />}
      <FindingList of={[...(isLogged && anchor ? logged : []), ...counted].map((one) => ({ ...one, isRight: true }))} />
      {admitted.count > 0 && (
        <p>{text("admitted", { number: admitted.count, weight: formatWeight(admitted.weight, scale) })}</p>
      )}
      {admitted.readdressed > 0 && <p>{text("admitted.readdressed", { number: admitted.readdressed })}</p>}
      {anchor && read.group && (
        <p>
          {text("group")} <Hash of={formatFingerprint(read.group)} />
        </p>
      )}
      {others.length > 0 && <p>{text("others", { names: others.slice(0, 10).join(", ") })}</p>}
    </div>
  );
}

/** The command that checks a token vote on the blockchain. Without this platform's log, it needs the log's key. */
function ChainCommand({ id, isOfThisPlatform }: { id: string; isOfThisPlatform: boolean }) {
  const source = isOfThisPlatform
    ? `${location.origin}/p/${encodeURIComponent(id)}`
    : '"archive-….zip" --key FINGERPRINT';
  return (
    <>
      <code class="hash" dir="ltr">{`java -jar dao-verify.jar ${source} --rpc NODE_URL --scan`}</code>
      {isOfThisPlatform && (
        <p>
          <a href="/downloads/dao-verify.jar" download="dao-verify.jar">
            {text("tools.jar")}
          </a>
        </p>
      )}
    </>
  );
}
