// Sends the delegation of the connected wallet, and follows it until the chain has it.
import { useCallback, useEffect, useState } from "preact/hooks";
import { usePolling } from "../../../components/loading/use-polling";
import { useStore } from "../../../store";
import { hasFailed, readDelegate, sendDelegation, type Token } from "../../../wallet/token-calls";
import { connect, connectedWallet, reconnect } from "../../../wallet/wallet";

interface Sent {
  from: string;
  to: string;
  hash: string;
}

export interface Delegation {
  /** The address of the connected wallet. */
  holder: string | null;
  /** Its delegate in the newest block; null if the wallet cannot tell. */
  current: string | null;
  /** The last transaction that it has sent from this page. */
  sent: (Sent & { state: "waiting" | "done" | "failed" }) | null;
  /** Takes a lower-case address. Without one, the holder takes the delegation back. */
  delegate(to?: string): Promise<void>;
}

export function useDelegation(token: Token, _spaceId: string): Delegation {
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
  const current = seen?.of === holder ? seen.delegate : null;
  // Success is read from the token: a Safe, or a transaction that was sped up, never has a receipt under this hash.
  const sent: Delegation["sent"] =
    last?.from === holder
      ? { ...last, state: current === last.to ? "done" : seen?.failed === last ? "failed" : "waiting" }
      : null;
  usePolling(look, sent?.state === "waiting");

  const delegate = async (address?: string) => {
    const sender = await connect();
    const to = address ?? sender.address;
    setLast({ from: sender.address, to, hash: await sendDelegation(sender, token, to) });
  };
  return { holder, current, sent, delegate };
}
