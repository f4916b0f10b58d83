// A hook that delegates an ERC-20 token's votes from the connected wallet, and polls until the chain shows the change.

import { useCallback, useEffect, useState } from "preact/hooks";
import { useGet } from "../../../api/queries";
import { usePolling } from "../../../components/loading/use-polling";
import { useStore } from "../../../store";
import { confirmWeightless } from "../../../wallet/questions";
import {
  hasTransactionFailed,
  isWeightless,
  readDelegate,
  selectChain,
  sendDelegation,
  type Token,
} from "../../../wallet/token-calls";
import { connect, connectedWallet, reconnect } from "../../../wallet/wallet";

interface Transaction {
  from: string;
  to: string;
  hash: string;
}

export interface TokenDelegation {
  walletAddress: string | null;
  /** The wallet's delegate, or its own address if it has none. Null until loaded. */
  currentDelegate: string | null;
  /** Set if `currentDelegate` comes from the server's daily snapshot, because the wallet is on another chain. */
  snapshotAt: string | null;
  /** Counts the `delegate` calls that needed no transaction, because the delegate was already set. */
  unchangedCount: number;
  /** Switches the wallet to the token's chain, and reads the current delegate from it. */
  refresh(): Promise<void>;
  /** The last transaction that the wallet has sent from this page. */
  sent: (Transaction & { state: "waiting" | "done" | "failed" }) | null;
  /** Delegates to a lower-case wallet address. Without an address, revokes the delegation. */
  delegate(to?: string): Promise<void>;
}

export function useTokenDelegation(token: Token, spaceId: string): TokenDelegation {
  const [unchangedCount, setUnchangedCount] = useState(0);
  const wallet = useStore(connectedWallet);
  const [lastSent, setLastSent] = useState<Transaction | null>(null);
  const [chainState, setChainState] = useState<{
    of: string;
    delegate: string | null;
    failed: Transaction | null;
  }>();
  const readChain = useCallback(async () => {
    if (wallet) {
      const [delegate, isFailed] = await Promise.all([
        readDelegate(wallet, token),
        lastSent && hasTransactionFailed(wallet, token, lastSent.hash),
      ]);
      setChainState({ of: wallet.address, delegate, failed: isFailed ? lastSent : null });
    }
  }, [wallet, token, lastSent]);
  useEffect(() => void reconnect(), []);
  useEffect(() => void readChain(), [readChain]);

  const walletAddress = wallet?.address ?? null;
  const delegateOnChain = chainState?.of === walletAddress ? chainState.delegate : null;
  const needsSnapshot = chainState?.of === walletAddress && !delegateOnChain;
  const dailySnapshot = useGet(needsSnapshot ? "/api/v1/spaces/{idOrSlug}/holders/{address}" : null, {
    path: { idOrSlug: spaceId, address: walletAddress ?? "" },
  }).data;
  const currentDelegate = delegateOnChain ?? (dailySnapshot && (dailySnapshot.delegate ?? walletAddress));
  // Detect success from the token contract: a Safe or a sped-up transaction never gets a receipt for this hash.
  const sent: TokenDelegation["sent"] =
    lastSent?.from === walletAddress
      ? {
          ...lastSent,
          state: delegateOnChain === lastSent.to ? "done" : chainState?.failed === lastSent ? "failed" : "waiting",
        }
      : null;
  usePolling(readChain, sent?.state === "waiting");

  const delegate = async (address?: string) => {
    const sender = await connect();
    const to = address ?? sender.address;
    await selectChain(sender, token);
    const pending = sent?.state === "waiting" ? sent.to : null;
    if (to === (pending ?? (await readDelegate(sender, token)))) {
      setChainState({ of: sender.address, delegate: pending ? delegateOnChain : to, failed: null });
      setLastSent(pending ? lastSent : null);
      setUnchangedCount(unchangedCount + 1);
    } else if (!(await isWeightless(sender, token)) || (await confirmWeightless())) {
      setLastSent({ from: sender.address, to, hash: await sendDelegation(sender, token, to) });
      setUnchangedCount(0);
    }
  };
  const refresh = async () => selectChain(await connect(), token).then(readChain);
  const snapshotAt = dailySnapshot?.block.time ?? null;
  return { walletAddress, currentDelegate, snapshotAt, unchangedCount, sent, refresh, delegate };
}
