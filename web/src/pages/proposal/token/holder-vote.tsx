import "../../chunks/ballot";
import { useEffect, useState } from "preact/hooks";
import { account } from "../../../api/account/session";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { ErrorNotice } from "../../../components/loading/error-notice";
import { Skeleton } from "../../../components/loading/skeleton";
import { Notice } from "../../../components/page/notice";
import { canHash } from "../../../crypto/sha256";
import { messages } from "../../../i18n/messages";
import { shortAddress } from "../../../i18n/names";
import { useStore } from "../../../store";
import { safeLink } from "../../../wallet/app-links";
import { isInSafe } from "../../../wallet/safe/frame";
import { connect, connectedWallet, disconnect, reconnect } from "../../../wallet/wallet";
import type { CustomBallotProps } from "../kind/vote-kind";
import { type CastBallot, signedBallots } from "../vote/cast/send-ballot";
import { useElectorate, WaitNotice } from "./chain-wait";
import { HolderWeight, NoWeightNotice } from "./holder-facts";
import { NoWalletNotice } from "./no-wallet-notice";
import { useIsReplaced } from "./use-is-replaced";
import { hasVote, useSigner } from "./use-signer";

const text = messages<typeof import("../../../i18n/token-vote.en.json")>("token-vote");

/** The ballot of a token holder in an open vote. It needs a wallet, but neither an account nor a membership. */
export default function HolderVote(props: CustomBallotProps) {
  const { proposal, options, onReady } = props;
  const { data, problem, reload } = useElectorate(proposal.id);
  const status = useGet(account.value && data?.state === "READY" ? "/api/v1/proposals/{id}/ballot/status" : null, {
    path: { id: proposal.id },
  });
  const isLoading =
    data?.state === "READY"
      ? account.value !== null && (status.data ?? status.problem) === null
      : (data ?? problem) === null;
  useEffect(() => {
    if (!isLoading) {
      onReady();
    }
  }, [isLoading, onReady]);
  if (isLoading) {
    return <Skeleton rows={2} lines={2} />;
  }
  if (data === null && problem) {
    return <ErrorNotice problem={problem} reload={reload} />;
  }
  if (!canHash()) {
    return <Notice tone="danger">{text("needs-https")}</Notice>;
  }
  return data?.state === "READY" ? (
    <WalletBallot {...props} session={status.data} />
  ) : (
    <>
      <WaitNotice electorate={data} />
      {options}
    </>
  );
}

/** The ballot form for a wallet. `session` is the signed-in account's ballot status, which may be of another wallet. */
function WalletBallot({
  proposal,
  Steps,
  options,
  onCast,
  session,
}: CustomBallotProps & { session: Schemas["BallotStatus"] | null }) {
  const { id } = proposal;
  const [saved, setSaved] = useState(() => signedBallots(id));
  // A locked wallet does not reveal its address, so the last known one is used.
  const [lastAddress, setLastAddress] = useState(session?.voter?.address ?? saved[0]?.voter ?? null);
  const address = useStore(connectedWallet)?.address ?? lastAddress;
  useEffect(() => void reconnect(), []);
  const holder = useGet(address ? "/api/v1/proposals/{id}/holders/{address}" : null, {
    path: { id, address: address ?? "" },
  }).data;
  const signer = useSigner(proposal, !!session?.voter);
  const latestKnownBallot = newer(
    saved.find(({ voter }) => voter === address),
    session?.voter?.address === address ? session.ballot : null,
  );
  const [hasCast, setHasCast] = useState(false);
  const isReplaced = useIsReplaced(proposal, address, hasCast ? null : latestKnownBallot);
  const ballot = isReplaced ? null : latestKnownBallot;
  const disconnectWallet = () => {
    disconnect();
    setLastAddress(null);
  };
  return (
    <>
      {address === null && <NoWalletNotice proposalId={id} />}
      {isReplaced && <Notice>{text("replaced")}</Notice>}
      {holder && !hasVote(holder) && ballot === null ? (
        <>
          <NoWeightNotice proposal={proposal} holder={holder} />
          {options}
        </>
      ) : (
        <Steps
          proposal={proposal}
          ballot={ballot}
          signer={signer}
          onStored={({ receipt }) => {
            setHasCast(true);
            setSaved(signedBallots(id));
            onCast(receipt.revision);
          }}
        />
      )}
      {/* The weight loads late. Above the options, it would move them while the voter taps one. */}
      {holder && hasVote(holder) && (
        <HolderWeight proposal={proposal} holder={holder} hasVoted={latestKnownBallot !== null} />
      )}
      <p class="row quiet small">
        {address ? (
          <>
            <span title={address}>{text("wallet", { address: shortAddress(address) })}</span>
            {!isInSafe && (
              <button type="button" class="link" onClick={disconnectWallet}>
                {text("disconnect")}
              </button>
            )}
          </>
        ) : (
          <ActionButton kind="small" onPress={connect}>
            {text("connect")}
          </ActionButton>
        )}
        {!isInSafe && safeLink() && <a href={safeLink()}>{text("as-safe")}</a>}
      </p>
    </>
  );
}

function newer(one: CastBallot | undefined, other: CastBallot | null): CastBallot | null {
  return one && one.receipt.revision > (other?.receipt.revision ?? 0) ? one : other;
}
