import { useEffect, useRef } from "preact/hooks";
import { api } from "../../../../api/client";
import type { Schemas } from "../../../../api/types";
import type { Choice } from "../../../../count/model";
import { newPendingBallot, type PendingBallot } from "./send-ballot";

async function prepare({ id, rules, choices }: Schemas["Proposal"]) {
  const [{ prepareEncryption }, { data }] = await Promise.all([
    import("../../../../secret/ballot"),
    api.get("/api/v1/proposals/{id}/ballot/credential", { path: { id } }),
  ]);
  return prepareEncryption({ id, rules: rules ?? {}, choices }, data);
}

/** Encrypts the choice of a secret vote. The code and the credential load while the voter reads. */
export function useEncryption(proposal: Schemas["Proposal"]): (choice: Choice) => Promise<PendingBallot> {
  const early = useRef<ReturnType<typeof prepare> | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a published proposal does not change
  useEffect(() => {
    early.current = proposal.rules?.secret ? prepare(proposal) : null;
    // If it fails, the press on the button tries again and shows why.
    early.current?.catch(() => {});
  }, [proposal.id]);
  return async (choice) => {
    const encrypt = await (early.current ?? Promise.reject()).catch(() => prepare(proposal));
    const { encrypted, hash } = await encrypt(choice);
    return { ...newPendingBallot({ encrypted: hash }, ""), encrypted };
  };
}
