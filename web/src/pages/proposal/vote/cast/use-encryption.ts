import { useEffect, useState } from "preact/hooks";
import { api } from "../../../../api/client";
import type { Choice } from "../../../../count/model";
import type { BallotProposal } from "../ballot-spec";
import { checkedKeys } from "./checked-key";
import { newPendingBallot, type PendingBallot } from "./send-ballot";

type Encrypt = (choice: Choice) => Promise<PendingBallot>;

async function prepare({ id, title, body, rules, choices, endsAt }: BallotProposal) {
  const [{ prepareVote }, { data }] = await Promise.all([
    import("../secret/voter"),
    api.get("/api/v1/proposals/{id}/ballot/credential", { path: { id } }),
  ]);
  return prepareVote({ id, title, body, rules: rules ?? {}, choices, endsAt }, data);
}

interface Encryption {
  isChecking: boolean;
  /** Null until the election key has been checked. */
  encrypt: Encrypt | null;
  /** Checks the key again, after a check has failed. */
  check(): Promise<void>;
}

/** Encrypts the choice of a secret vote. On mount, it loads the code and the credential and checks the election key. */
export function useEncryption(proposal: BallotProposal, isSignedIn = true): Encryption {
  const { id, title, body, rules, choices, endsAt } = proposal;
  const canCheck = !!rules?.secret && isSignedIn;
  // Changing any of these repeats the check. The end is left out if the chair can move it, as closing does.
  const contentKey = JSON.stringify([id, title, body, rules, choices, rules?.ending?.chair || endsAt, canCheck]);
  const [checked, setChecked] = useState<{ shown: string; encrypt: Encrypt | null } | null>(null);
  const check = async (isWanted = () => true) => {
    checkedKeys.set({ ...checkedKeys.value, [id]: null });
    const prepared = await prepare(proposal);
    const encrypt: Encrypt = async (choice) => {
      const { encrypted, hash } = await prepared.encrypt(choice);
      return { ...newPendingBallot({ encrypted: hash }, ""), encrypted };
    };
    if (isWanted()) {
      checkedKeys.set({ ...checkedKeys.value, [id]: { holders: prepared.holders } });
      setChecked({ shown: contentKey, encrypt });
    }
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: `contentKey` has all that is checked
  useEffect(() => {
    let isCurrent = true;
    if (canCheck) {
      // After a failure, pressing the button retries the check and shows the error.
      check(() => isCurrent).catch(() => isCurrent && setChecked({ shown: contentKey, encrypt: null }));
    }
    return () => {
      isCurrent = false;
    };
  }, [contentKey]);
  const isChecked = checked?.shown === contentKey;
  return {
    isChecking: canCheck && !isChecked,
    encrypt: isChecked ? checked.encrypt : null,
    check: () => check(),
  };
}
