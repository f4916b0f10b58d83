// Builds the typed data (EIP-712) of a ballot, for the wallet and for the verifier: docs/formats/token.md.
import { type Choice, isEncrypted, type Rules } from "../count/model";
import { canonicalJson } from "../crypto/canonical-json";
import { sha256Hex } from "../crypto/sha256";

type Token = NonNullable<Rules["token"]>;

/** The facts of a vote that a wallet signs. */
export interface SignedVote {
  id: string;
  title: string;
  choices: readonly string[];
  system: string | undefined;
  token: Token;
  startsAt: string;
  /** From {@link contentHashOf}. */
  contentHash: string;
}

/** A ballot as its receipt has it, with the text of its reason. */
export interface BallotContent {
  voter: string;
  choice: Choice;
  reason: string | null;
  revision: number;
}

export type TypedBallot = ReturnType<typeof typedBallot>;

const CONTENT_FIELDS = ["actionsHash", "bodyHash", "choices", "rulesHash", "spaceId", "startsAt", "title"];

const fieldsOf = (list: string) =>
  list.split(",").map((field) => {
    const [type = "", name = ""] = field.split(" ");
    return { name, type };
  });

const TYPES = {
  EIP712Domain: fieldsOf("string name,string version"),
  Ballot: fieldsOf(
    "address voter,string proposal,string title,string choice,string reason,uint32 revision," +
      "string chainId,address token,string balancesAt,bytes32 contentHash",
  ),
};

/** Hashes the fields of a vote's `PUBLISHED` log record that a voter's signature covers. */
export function contentHashOf(published: Readonly<Record<string, unknown>>): Promise<string> {
  return sha256Hex(canonicalJson(Object.fromEntries(CONTENT_FIELDS.map((name) => [name, published[name] ?? null]))));
}

/** The argument of `eth_signTypedData_v4`. Throws if the choice names an option that the vote does not have. */
export function typedBallot(vote: SignedVote, { voter, choice, reason, revision }: BallotContent) {
  const { chainId, contract, leadSeconds } = vote.token;
  const balancesAt = new Date(Date.parse(vote.startsAt.replace(/\.\d+/, "")) - Number(leadSeconds) * 1000);
  return {
    primaryType: "Ballot",
    types: TYPES,
    domain: { name: "REChain DAO", version: "1" },
    message: {
      voter,
      proposal: vote.id,
      title: vote.title,
      choice: wordsOf(choice, vote.choices),
      reason: reason ?? "",
      revision,
      chainId: `${chainId}`,
      token: contract,
      balancesAt: balancesAt.toISOString().replace(".000", ""),
      contentHash: `0x${vote.contentHash}`,
    },
  };
}

/** The same ballot in the older EIP-712 type, without the token's fields. API clients can still sign that type. */
export function withoutToken(ballot: TypedBallot): TypedBallot {
  const Ballot = TYPES.Ballot.filter(({ name }) => !["chainId", "token", "balancesAt"].includes(name));
  return { ...ballot, types: { ...TYPES, Ballot } };
}

/** Rewrites a split ballot with percentages: "Docs 66.7% (2), Bridge 33.3% (1)". Null for any other ballot. */
export function withShares(ballot: TypedBallot, { system, choices }: SignedVote, choice: Choice): TypedBallot | null {
  const isSplit = system === "weighted" || system === "quadratic";
  if (!isSplit || typeof choice === "number" || Array.isArray(choice) || isEncrypted(choice)) {
    return null;
  }
  // Entries come by rising number, and the sort keeps that order among equals.
  const parts = Object.entries(choice).sort(([, one], [, other]) => other - one);
  const total = Math.max(
    1,
    parts.reduce((sum, [, points]) => sum + points, 0),
  );
  const option = optionsOf(choices);
  const shares = parts.map(([number, points]) => {
    const name = option(number);
    const percent = (Math.round((points * 1000) / total) / 10).toFixed(1);
    // The points and the quotes ensure that two different ballots never have the same text.
    return `${/[%"]/.test(name) ? canonicalJson(name) : name} ${percent}% (${points})`;
  });
  return { ...ballot, message: { ...ballot.message, choice: shares.join(", ") } };
}

function optionsOf(choices: readonly string[]): (number: unknown) => string {
  // Numbers the options if two have the same label; otherwise one signature would fit both.
  const options = new Set(choices).size === choices.length ? choices : choices.map((one, i) => `${i + 1}. ${one}`);
  return (number) => {
    const words = options[Number(number) - 1];
    if (words === undefined) {
      throw new RangeError(`There is no option ${number}`);
    }
    return words;
  };
}

function wordsOf(choice: Choice, choices: readonly string[]): string {
  if (isEncrypted(choice)) {
    return choice.encrypted;
  }
  const option = optionsOf(choices);
  const inWords = (part: unknown): unknown => (Array.isArray(part) ? part.map(inWords) : option(part));
  if (typeof choice === "number") {
    return option(choice);
  }
  return canonicalJson(
    Array.isArray(choice)
      ? inWords(choice)
      : Object.fromEntries(Object.entries(choice).map(([number, points]) => [option(number), points])),
  );
}
