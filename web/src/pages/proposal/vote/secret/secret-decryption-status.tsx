import { account } from "../../../../api/account/session";
import { api } from "../../../../api/client";
import { useGet } from "../../../../api/queries";
import { useRecentSpaceOverview } from "../../../../api/space-overview";
import type { Schemas } from "../../../../api/types";
import { lazy } from "../../../../components/loading/lazy";
import { Skeleton } from "../../../../components/loading/skeleton";
import { usePolling } from "../../../../components/loading/use-polling";
import { SignInLink } from "../../../../components/page/sign-in-link";
import { Icon } from "../../../../components/picture/icon";
import { RemindButton } from "../../../../connected/remind-button";
import { TrusteeList } from "../../../../connected/trustee-list";
import { formatTime } from "../../../../i18n/dates";
import { messages } from "../../../../i18n/messages";
import { canManage } from "../../../../rules/roles";
import { useStore } from "../../../../store";

const text = messages<typeof import("../../../../i18n/secret.en.json")>("secret");
const DecryptResultPanel = lazy(() => import("./decrypt-result-panel"), ["check"], <Skeleton rows={1} />);

/** For a closed secret vote: lists the trustees (key holders) who have yet to decrypt the result, and lets them. */
export default function SecretDecryptionStatus({ proposal }: { proposal: Schemas["Proposal"] }) {
  const me = useStore(account);
  const { data, reload } = useGet("/api/v1/proposals/{id}/secret", { path: { id: proposal.id } });
  const overview = useRecentSpaceOverview(proposal.spaceId).data;
  usePolling(reload);
  if (data?.step !== "AWAITING_TRUSTEES") {
    return (
      <p class="row" role="status">
        <Icon name="clock" />
        {text("adding")}
      </p>
    );
  }
  const { trustees, threshold, ballots, voters, openBy } = data;
  const mine = trustees.find(({ userId }) => userId === me?.id);
  const mayRemind = mine !== undefined || canManage(overview?.membership?.role);
  const remind = (userId: string) =>
    api.post("/api/v1/proposals/{id}/secret/reminders", { path: { id: proposal.id }, body: { userId } });
  return (
    <div class="stack">
      <h3>{text("awaiting")}</h3>
      <p role="status">
        {text("turnout", { ballots, voters })}{" "}
        {text("awaiting.count", { opened: trustees.filter(({ hasOpened }) => hasOpened).length, needed: threshold })}
      </p>
      {mine && !mine.hasOpened && (
        <DecryptResultPanel proposal={proposal} userId={mine.userId} ballots={ballots} onSent={reload} />
      )}
      {me === null && (
        <p class="row">
          <SignInLink label={text("sign-in")} />
        </p>
      )}
      <TrusteeList
        of={trustees.map(({ userId, hasOpened }) => ({
          userId,
          isDone: hasOpened,
          state: text(hasOpened ? "opened" : "missing"),
          actions: mayRemind && !hasOpened && userId !== me?.id && <RemindButton onPress={() => remind(userId)} />,
        }))}
      />
      <p class="quiet small">{text("deadline", { time: formatTime(new Date(openBy)) })}</p>
    </div>
  );
}
