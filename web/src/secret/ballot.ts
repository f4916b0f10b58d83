// Encrypts a secret ballot with its zero-knowledge proofs, and verifies such ballots, in the Belenios format.

import type { Choice } from "../count/model";
import { BASE, decodePoint, encodePoint, mod, plusSigned, timesBase } from "../crypto/curve";
import { ensure } from "../crypto/invalid-proof";
import { sha256Hex } from "../crypto/sha256";
import { ciphertextCount, type Election, type Question, type SecretVote, ticksOf } from "./election";
import { Masks } from "./masks";
import {
  addUp,
  type Ciphertext,
  type Claim,
  checkProved,
  checkSigned,
  type Disjunction,
  fingerprint,
  type Proof,
  prove,
  readCiphertext,
  sign,
  type WrittenCiphertext,
  writeCiphertext,
} from "./proofs";

interface Answer {
  choices: WrittenCiphertext[];
  individual_proofs: Proof[][];
  overall_proof: Proof[];
  blank_proof?: Proof[];
}

/** Returns a function that encrypts a choice, and starts precomputing the choice-independent parts (masks). */
export function prepareEncryption(
  vote: SecretVote,
  election: Election,
  credential: string,
): (choice: Choice) => Promise<{ encrypted: string; hash: string }> {
  const masks = new Masks(election.key);
  void masks.prepare(election.questions.reduce((all, question) => all + masksFor(question), 0));
  return async (choice) => {
    const encrypted = await encrypt(election, credential, ticksOf(election, vote.rules, choice), masks);
    return { encrypted, hash: await sha256Hex(encrypted) };
  };
}

/** Encrypts and signs a ballot. `ticks` has a 0 or 1 per option; too many or too few 1s give invalid proofs. */
export async function encrypt(
  election: Election,
  credential: string,
  ticks: readonly number[][],
  masks = new Masks(election.key),
): Promise<string> {
  const half = (i: number) => sha256Hex(`derive_credential|${election.uuid}|${i}|${credential}`);
  const secret = mod(BigInt(`0x${await half(0)}${await half(1)}`));
  const signer = encodePoint(timesBase(secret));
  const answers: Answer[] = [];
  for (const [i, question] of election.questions.entries()) {
    answers.push(await encryptAnswer(election, signer, question, ticks[i] ?? [], masks));
  }
  const unsigned = { election_uuid: election.uuid, election_hash: election.fingerprint, credential: signer, answers };
  const hash = await fingerprint(JSON.stringify(unsigned));
  return JSON.stringify({ ...unsigned, signature: { hash, proof: await sign(secret, `sig|${hash}|`) } });
}

async function encryptAnswer(
  election: Election,
  signer: string,
  question: Question,
  ticks: readonly number[],
  masks: Masks,
): Promise<Answer> {
  const openings = ticks.map((tick) => ({ ...masks.take(), value: BigInt(tick) }));
  const choices = openings.map(({ alpha, beta, value }) => ({ alpha, beta: plusSigned(beta, BASE, value) }));
  const proofs: Proof[][] = [];
  // One after the other, so that the page can draw in between.
  for (const statement of statementsOf(election, signer, question, choices)) {
    proofs.push(await prove(statement, openings, masks));
  }
  const [overall_proof = [], blank_proof] = proofs.splice(ticks.length);
  return {
    choices: choices.map(writeCiphertext),
    individual_proofs: proofs,
    overall_proof,
    ...(blank_proof && { blank_proof }),
  };
}

/** Checks the signature and every proof. Returns the ciphertexts of each question. */
export async function checkBallot(
  election: Election,
  text: string,
): Promise<{ credential: string; choices: Ciphertext[][] }> {
  const { signature, ...unsigned } = JSON.parse(text);
  const { election_uuid, election_hash, credential } = unsigned;
  const answers: Answer[] = unsigned.answers;
  ensure(
    JSON.stringify({ ...unsigned, signature }) === text && answers.length === election.questions.length,
    "no ballot",
  );
  ensure(election_uuid === election.uuid && election_hash === election.fingerprint, "a ballot of another election");
  await checkSigned(signature.proof, decodePoint(credential), `sig|${await fingerprint(JSON.stringify(unsigned))}|`);
  const choices: Ciphertext[][] = [];
  for (const [i, question] of election.questions.entries()) {
    const { individual_proofs, overall_proof, blank_proof, ...answer } = answers[i] as Answer;
    ensure(answer.choices.length === ciphertextCount(question), "an answer has the wrong length");
    const own = answer.choices.map(readCiphertext);
    const proofs = [...individual_proofs, overall_proof, blank_proof];
    for (const [j, statement] of statementsOf(election, credential, question, own).entries()) {
      await checkProved(statement, proofs[j] ?? [], own, election.key);
    }
    choices.push(own);
  }
  return { credential, choices };
}

/** The number of masks needed: one per ciphertext, and one per claim of the statements. */
function masksFor(question: Question): number {
  return 3 * ciphertextCount(question) + question.max - question.min + 1 + (question.blank ? 3 : 0);
}

/** The statements to prove: each ciphertext is 0 or 1, the number of ticks is allowed, a blank answer has none. */
function statementsOf(
  election: Election,
  signer: string,
  { blank, min, max }: Question,
  choices: readonly Ciphertext[],
): Disjunction[] {
  const textOf = ({ alpha, beta }: Ciphertext) => `${encodePoint(alpha)},${encodePoint(beta)}`;
  const voter = `${election.fingerprint}|${signer}`;
  const whole = `${voter}|${choices.map(textOf)}`;
  const size = choices.length;
  const each = choices.map(
    (one, i): Disjunction => ({
      context: `prove|${voter}|${textOf(one)}|`,
      claims: [
        [i, i + 1, 0],
        [i, i + 1, 1],
      ],
    }),
  );
  const allowed = Array.from({ length: max - min + 1 }, (_, i): Claim => [blank ? 1 : 0, size, min + i]);
  return blank
    ? [
        ...each,
        { context: `bproof1|${whole}|`, claims: [[0, 1, 1], ...allowed] },
        {
          context: `bproof0|${whole}|`,
          claims: [
            [0, 1, 0],
            [1, size, 0],
          ],
        },
      ]
    : [...each, { context: `prove|${whole}|${textOf(addUp(choices))}|`, claims: allowed }];
}
