// Checks the wallet signature of each ballot in a token vote, like `SignatureCheck` in Java. Signatures of contract
// wallets are not verified, because that needs an RPC node.
import { fromHex, sha256Hex } from "../../../crypto/sha256";
import {
  type BallotContent,
  type SignedVote,
  typedBallot,
  withoutToken,
  withShares,
} from "../../../wallet/typed-ballot";
import type { Archive } from "../files/archive";
import type { Findings } from "../findings";
import { recoverAddress, typedBallotHash } from "./token-keys";

type KeySigning = "KEY" | "KEY_WITHOUT_TIME";

/** How a ballot was signed: by a key (whose message may lack the time of the balance snapshot), or by a contract. */
export type Signing = KeySigning | "CONTRACT_UNCHECKED";

const MAX_SIGNATURE_BYTES = 8192;

/** Accepts only the canonical spelling of a block number. */
export const isBlockNumber = (field: unknown): field is string =>
  typeof field === "string" && /^(0|[1-9]\d{0,17})$/.test(field);

/**
 * Returns how each ballot was signed, by voter id. Omits invalid signatures.
 * @param frozenAt the number of the block at which the balances were read
 */
export async function checkSignatures(
  archive: Archive,
  { vote, frozenAt }: { vote: SignedVote; frozenAt: bigint },
  holders: ReadonlyMap<string, { address: string }>,
  findings: Findings,
): Promise<Map<string, Signing>> {
  const signings = new Map<string, Signing>();
  // Most ballots of a vote have one type, so the type of the last one is tried first.
  let last: KeySigning = "KEY";
  const ofKey = (content: BallotContent, signature: Uint8Array) => {
    const ballot = typedBallot(vote, content);
    const forms = { KEY: [withShares(ballot, vote, content.choice), ballot], KEY_WITHOUT_TIME: [withoutToken(ballot)] };
    const fits = (signing: KeySigning) =>
      forms[signing].some((form) => form && recoverAddress(typedBallotHash(form), signature) === content.voter);
    const found = ([last, last === "KEY" ? "KEY_WITHOUT_TIME" : "KEY"] as const).find(fits);
    last = found ?? last;
    return found;
  };
  const ofContract = (block: unknown) =>
    isBlockNumber(block) && BigInt(block) >= frozenAt ? "CONTRACT_UNCHECKED" : undefined;

  for await (const line of archive.lines("ballots.jsonl")) {
    const { voterId, signature, reason, receipt } = JSON.parse(line);
    const voter = holders.get(voterId)?.address;
    const bytes = bytesOf(signature);
    // Rejects lone surrogates, because they encode to the same UTF-8 as another character.
    const isIntact = bytes && (await sha256Hex(bytes)) === receipt?.signatureHash && !/\p{Cs}/u.test(reason);
    const signing =
      voter &&
      isIntact &&
      ("signatureBlock" in receipt
        ? ofContract(receipt.signatureBlock)
        : ofKey({ voter, choice: receipt.choice, reason, revision: receipt.revision }, bytes));
    if (signing) {
      signings.set(voterId, signing);
    }
    findings.require(!!signing, "ballot", voterId);
  }
  return signings;
}

function bytesOf(signature: unknown): Uint8Array<ArrayBuffer> | null {
  return typeof signature === "string" &&
    signature.length <= 2 + 2 * MAX_SIGNATURE_BYTES &&
    /^0x([\da-f]{2})*$/.test(signature)
    ? fromHex(signature.slice(2))
    : null;
}
