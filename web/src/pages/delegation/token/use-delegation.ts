// Sends the delegation of the connected wallet, and follows it until the chain has it.

import { useCallback, useEffect, useState } from "preact/hooks";
import { useGet } from "../../../api/queries";
import { usePolling } from "../../../components/loading/use-polling";
import { useStore } from "../../../store";
import { confirmWeightless } from "../../../wallet/questions";
import {
  hasFailed,
  isWeightless,
  readDelegate,
  selectChain,
  sendDelegation,
  type Token,
} from "../../../wallet/token-calls";
import { connect, connectedWallet, reconnect } from "../../../wallet/wallet";

interface Sent {
  from: string;
  to: string;
  hash: string;
}

export interface Delegation {
  /** The address of the connected wallet. */
  holder: string | null;
  /** Its delegate or else its own address; null while that is not known. */
  current: string | null;
  /** The time of the daily reading, which stands in for a wallet that is on another chain. */
  readAt: string | null;
  /** Counts the requests that needed no transaction. */
  skipped: number;
  /** Selects the token's chain, and reads the newest block. */
  refresh(): Promise<void>;
  /** The last transaction that it has sent from this page. */
  sent: (Sent & { state: "waiting" | "done" | "failed" }) | null;
  /** Takes a lower-case address. Without one, the holder takes the delegation back. */
  delegate(to?: string): Promise<void>;
}

export function useDelegation(token: Token, spaceId: string): Delegation {
  const [skipped, setSkipped] = useState(0);
  const wallet = useStore(connectedWallet);
  const [last, setLast] = useState<Sent | null>(null);
  const [seen, setSeen] = useState<{ of: string; delegate: string | null; failed: Sent | null }>();
  const look = useCallback(async () => {
    if (wallet) {
      const [delegate, isFailed] = await Promise.all([
        readDelegate(wallet, token),
        last && hasFailed(wallet, token, last.hash),
      ]);
      setSeen({ of: wallet.address, delegate, failed: isFailed ? last : null });
    }
  }, [wallet, token, last]);
  useEffect(() => void reconnect(), []);
  useEffect(() => void look(), [look]);

  const holder = wallet?.address ?? null;
  const newest = seen?.of === holder ? seen.delegate : null;
  const daily = useGet(seen?.of === holder && !newest ? "/api/v1/spaces/{idOrSlug}/holders/{address}" : null, {
    path: { idOrSlug: spaceId, address: holder ?? "" },
  }).data;
  const current = newest ?? (daily && (daily.delegate ?? holder));
  // Success is read from the token: a Safe, or a transaction that was sped up, never has a receipt under this hash.
  const sent: Delegation["sent"] =
    last?.from === holder
      ? { ...last, state: newest === last.to ? "done" : seen?.failed === last ? "failed" : "waiting" }
      : null;
  usePolling(look, sent?.state === "waiting");

  const delegate = async (address?: string) => {
    const sender = await connect();
    const to = address ?? sender.address;
    await selectChain(sender, token);
    const pending = sent?.state === "waiting" ? sent.to : null;
    if (to === (pending ?? (await readDelegate(sender, token)))) {
      setSeen({ of: sender.address, delegate: pending ? newest : to, failed: null });
      setLast(pending ? last : null);
      setSkipped(skipped + 1);
    } else if (!(await isWeightless(sender, token)) || (await confirmWeightless())) {
      setLast({ from: sender.address, to, hash: await sendDelegation(sender, token, to) });
      setSkipped(0);
    }
  };
  const refresh = async () => selectChain(await connect(), token).then(look);
  return { holder, current, readAt: daily?.block.time ?? null, skipped, sent, refresh, delegate };
}
