// Maps a secret vote to an election of the Belenios protocol: its options to questions, a choice to ticks (0 or 1), and
// decrypted totals to scores. See docs/formats/secret-ballots.md.

import { type Choice, optionNumbers, optionsOf, pointsOf, type Rules } from "../count/model";
import { canonicalJson } from "../crypto/canonical-json";
import { decodePoint, encodePoint, type Point, ZERO } from "../crypto/curve";
import { ensure } from "../crypto/invalid-proof";
import { sha256Hex } from "../crypto/sha256";
import { base58, fingerprint } from "./proofs";

export interface SecretVote {
  id: string;
  rules: Rules;
  choices: readonly string[];
}

export interface Question {
  answers: string[];
  blank?: true;
  min: number;
  max: number;
  question: string;
}

export interface Election {
  text: string;
  uuid: string;
  fingerprint: string;
  key: Point;
  questions: readonly Question[];
  electorateRoot: string;
}

/** The number of ciphertexts in an answer to this question. If blank answers are allowed, the first one marks them. */
export const ciphertextCount = ({ answers, blank }: Question): number => answers.length + (blank ? 1 : 0);

function questionsOf({ rules: { system, method = {} }, choices }: SecretVote): Question[] {
  const options = optionNumbers(choices.length);
  if (system === "score") {
    const answers = ["0", ...optionNumbers(Number(method.most)).map(String)];
    return options.map((option) => ({ answers, min: 1, max: 1, question: `points for option ${option}` }));
  }
  const maxApprovals =
    system === "approval" || system === "budget" ? Number(method.mostApprovals ?? 0) || options.length : 1;
  const max = Math.min(maxApprovals, options.length);
  return [{ answers: options.map(String), ...(method.none && { blank: true }), min: 1, max, question: "options" }];
}

/** Parses an election. Trusts only its key and electorate root; everything else must match the vote's rules. */
export async function readElection(text: string, vote: SecretVote): Promise<Election> {
  const { description, public_key } = JSON.parse(text);
  const electorateRoot = String(description).slice(-64);
  const uuid = base58(BigInt(`0x${vote.id.replaceAll("-", "")}`));
  const questions = questionsOf(vote);
  const expected = {
    version: 1,
    description: `rules ${await sha256Hex(canonicalJson(vote.rules))}, electorate ${electorateRoot}`,
    name: vote.id,
    group: "Ed25519",
    public_key,
    questions,
    uuid,
  };
  ensure(
    JSON.stringify(expected) === text && public_key !== encodePoint(ZERO),
    "the election is not the one of this vote",
  );
  return { text, uuid, fingerprint: await fingerprint(text), key: decodePoint(public_key), questions, electorateRoot };
}

/** A 0 or 1 for each ciphertext of each question. The choice must be valid. */
export function ticksOf({ questions }: Election, { system }: Rules, choice: Choice): number[][] {
  return questions.map((question, i) => {
    const ticked =
      system === "score" ? [Number(new Map(pointsOf(choice)).get(i + 1) ?? 0)] : placesOf(question, optionsOf(choice));
    return Array.from({ length: ciphertextCount(question) }, (_, place) => (ticked.includes(place) ? 1 : 0));
  });
}

function placesOf({ blank }: Question, options: number[]): number[] {
  return blank ? (options.length === 0 ? [0] : options) : options.map((option) => option - 1);
}

/** The score of each option, and the weight of the blank ballots. */
export function sumsOf(
  { questions }: Election,
  { system }: Rules,
  totals: readonly bigint[][],
): { options: bigint[]; blank: bigint } {
  if (system === "score") {
    return {
      options: totals.map((one) => one.reduce((all, weight, points) => all + weight * BigInt(points), 0n)),
      blank: 0n,
    };
  }
  const [first = []] = totals;
  return questions[0]?.blank ? { options: first.slice(1), blank: first[0] ?? 0n } : { options: first, blank: 0n };
}
