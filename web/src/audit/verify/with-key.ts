import { Findings } from "./findings";
import type { SignedArchive, Verification } from "./verify-vote";

/** Checks that the archive was signed by the key whose fingerprint the reader obtained elsewhere. */
export function withKeyCheck<Read extends SignedArchive>(
  verified: Verification<Read>,
  fingerprint: string,
): Verification<Read> {
  if (verified.read?.signer === fingerprint) {
    return { ...verified, anchor: verified.anchor ?? "key" };
  }
  const findings = new Findings();
  findings.require(false, "other-key");
  return { ...verified, findings };
}
