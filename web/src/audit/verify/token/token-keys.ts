// Hashes typed ballots (EIP-712) and recovers the keys that have signed them, as `KeyRecovery` does in Java.
import { secp256k1 } from "@noble/curves/secp256k1.js";
import { keccak_256 } from "@noble/hashes/sha3.js";
import { concatBytes, utf8ToBytes } from "@noble/hashes/utils.js";
import { fromHex, toHex } from "../../../crypto/sha256";
import type { TypedBallot } from "../../../wallet/typed-ballot";

/** The hash that a wallet signs. */
export function typedBallotHash({ types, domain, message }: TypedBallot): Uint8Array {
  const structs = [hashStruct("EIP712Domain", types.EIP712Domain, domain), hashStruct("Ballot", types.Ballot, message)];
  return keccak_256(concatBytes(Uint8Array.of(0x19, 0x01), ...structs));
}

function hashStruct(
  struct: string,
  fields: readonly { name: string; type: string }[],
  values: Readonly<Record<string, string | number>>,
): Uint8Array {
  const typeHash = keccak_256(utf8ToBytes(`${struct}(${fields.map(({ type, name }) => `${type} ${name}`).join()})`));
  const words = fields.map(({ type, name }) => {
    const value = `${values[name]}`;
    return type === "string" ? keccak_256(utf8ToBytes(value)) : fromHex(BigInt(value).toString(16).padStart(64, "0"));
  });
  return keccak_256(concatBytes(typeHash, ...words));
}

/**
 * The address of the signing key; null if the bytes are no signature of a key.
 *
 * @param signature r, s and v. Most wallets write v as 27 or 28, and a Ledger as 0 or 1. A high s is valid.
 */
export function recoverAddress(hash: Uint8Array, signature: Uint8Array): string | null {
  const recovery = [0, 1, 27, 28].indexOf(signature[64] ?? -1) % 2;
  if (signature.length !== 65 || recovery < 0) {
    return null;
  }
  try {
    const key = secp256k1.Signature.fromBytes(signature.subarray(0, 64))
      .addRecoveryBit(recovery)
      .recoverPublicKey(hash);
    return `0x${toHex(keccak_256(key.toBytes(false).subarray(1)).subarray(12))}`;
  } catch {
    return null;
  }
}
