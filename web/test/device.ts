// Plays a voter or a trustee with the app's own cryptography, for BeleniosPeerIT. It takes one step as JSON from the
// standard input, and prints the message that a browser would send.
import { readFileSync } from "node:fs";
import { Archive } from "../src/audit/verify/files/archive";
import type { Choice } from "../src/count/model";
import { prepareEncryption } from "../src/secret/ballot";
import { makeDecryption } from "../src/secret/decryption";
import { readElection, type SecretVote } from "../src/secret/election";
import { checkPublicData } from "../src/secret/public-data";
import { TrusteeKeys, type TrusteeSeat } from "../src/trustee/trustee-code";

type Step =
  | { step: "CERTIFICATE" | "POLYNOMIAL" | "SHARE"; code: string; place: TrusteeSeat }
  | { step: "BALLOT"; vote: SecretVote; election: string; credential: string; choice: Choice }
  /** `archive` is in Base64. */
  | { step: "DECRYPTION"; vote: SecretVote; code: string; share: string; archive: string };

/** It is encrypted for the trustee alone, so no other program reads it. */
const LOG_KEY = "0".repeat(32);

async function messageOf(input: Step): Promise<string> {
  if (input.step === "BALLOT") {
    const encrypt = prepareEncryption(input.vote, await readElection(input.election, input.vote), input.credential);
    return (await encrypt(input.choice)).encrypted;
  }
  const keys = await TrusteeKeys.of(input.code);
  switch (input.step) {
    case "CERTIFICATE":
      return keys.certificate(input.place);
    case "POLYNOMIAL":
      return keys.polynomial(input.place);
    case "SHARE":
      return keys.share(input.place, LOG_KEY);
    case "DECRYPTION": {
      const archive = await Archive.open(new Blob([Buffer.from(input.archive, "base64")]));
      const { election, tally } = await checkPublicData(await archive.bytes("election.bel"), input.vote, () => {});
      return makeDecryption(election, tally, (await keys.open(input.share)).secret);
    }
  }
}

process.stdout.write(await messageOf(JSON.parse(readFileSync(0, "utf8"))));
