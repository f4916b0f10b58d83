// Mock routes for the votes of a token's holders. Signatures are really checked, by viem. An address holds a weight of
// 40, unless `data.standings` has other fields for it.
import { createHash } from "node:crypto";
import { canonicalJson } from "../app-code.mjs";
import { ApiError } from "../server.mjs";
import { walletIdOf } from "./wallet-account.mjs";

const BLOCK = { number: 19_000_000, hash: `0x${"b1".repeat(32)}`, time: "2026-03-02T09:30:11Z" };
const fields = (list) => list.split(",").map((field) => ({ type: field.split(" ")[0], name: field.split(" ")[1] }));

const hash = (text) => createHash("sha256").update(text).digest("hex");

/** The service sorts options and drops zero points. */
function wordsOf(choice, { choices, system }) {
  const word = (option) => choices[option - 1];
  const sorted = (options) => options.toSorted((one, other) => one - other).map(word);
  if (!Array.isArray(choice)) {
    const points = Object.entries(choice).filter(([, amount]) => amount > 0);
    return word(choice) ?? canonicalJson(Object.fromEntries(points.map(([option, amount]) => [word(option), amount])));
  }
  const ranks = choice.map((rank) => sorted([rank].flat())).map((rank) => (rank.length === 1 ? rank[0] : rank));
  return JSON.stringify(["approval", "budget"].includes(system) ? sorted(choice) : ranks);
}

/** The wording that the page signs for a split ballot. */
function sharesOf(choice, { choices }) {
  const parts = Object.entries(choice).sort(([, one], [, other]) => other - one);
  const total = parts.reduce((sum, [, points]) => sum + points, 0);
  return parts
    .map(([option, points]) => `${choices[option - 1]} ${((100 * points) / total).toFixed(1)}% (${points})`)
    .join(", ");
}

function typedDataOf(proposal, { voter, choice, reason }, revision) {
  const { id, actionsHash, body, choices, rules, rulesHash, spaceId, startsAt, title } = proposal;
  const { chainId = "1", contract = voter, leadSeconds = 0 } = rules.token ?? {};
  const content = { actionsHash, bodyHash: hash(body), choices, rulesHash, spaceId, startsAt, title };
  return {
    domain: { name: "REChain DAO", version: "1" },
    primaryType: "Ballot",
    types: {
      EIP712Domain: fields("string name,string version"),
      Ballot: fields(
        "address voter,string proposal,string title,string choice,string reason,uint32 revision,string chainId,address token,string balancesAt,bytes32 contentHash",
      ),
    },
    message: {
      voter,
      proposal: id,
      title,
      choice: wordsOf(choice, proposal),
      reason: reason ?? "",
      revision,
      chainId,
      token: contract,
      balancesAt: `${new Date(Date.parse(startsAt) - leadSeconds * 1000).toISOString().slice(0, 19)}Z`,
      contentHash: `0x${hash(canonicalJson(content))}`,
    },
  };
}

export default (data) => {
  data.standings = new Map();
  const standingOf = (address) => ({
    address,
    voterId: walletIdOf(31337, address),
    block: BLOCK,
    ownWeight: "40",
    weight: "40",
    delegate: null,
    balance: null,
    reason: null,
    ...data.standings.get(address),
  });
  const ballotOf = ({ id }, voter) => data.ballots.get(standingOf(voter).voterId)?.get(id);
  const nextRevision = (proposal, voter) => (ballotOf(proposal, voter)?.revision ?? 0) + 1;

  /** The holder who has signed the body of a ballot. */
  data.signerOf = async (proposal, body) => {
    const { voter: address, signature, revision } = body;
    if (signature === undefined) {
      throw new ApiError(403, "signature-required");
    }
    const { verifyTypedData } = await import("viem");
    const typed = typedDataOf(proposal, body, revision);
    if (["weighted", "quadratic"].includes(proposal.system)) {
      typed.message.choice = sharesOf(body.choice, proposal);
    }
    if (!(await verifyTypedData({ ...typed, address, signature }))) {
      throw new ApiError(403, "invalid-signature");
    }
    if (revision !== nextRevision(proposal, address) && ballotOf(proposal, address)?.key !== signature) {
      throw new ApiError(409, "wrong-revision", { revision: nextRevision(proposal, address) });
    }
    const { voterId: id, weight } = standingOf(address);
    return { id, weight };
  };

  return {
    "GET /api/v1/proposals/{id}/holders/{address}": ({ params }) => standingOf(params.address),
    "POST /api/v1/proposals/{id}/ballot/typed-data": ({ params, body }) => {
      const proposal = data.proposals.find(({ id }) => id === params.id);
      const isHidden = proposal.rules.visibility === "HIDDEN_UNTIL_CLOSE";
      return { typedData: typedDataOf(proposal, body, isHidden ? 1 : nextRevision(proposal, body.voter)) };
    },
  };
};
