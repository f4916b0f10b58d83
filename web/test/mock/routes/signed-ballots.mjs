// Mock routes for the votes of a token's holders. Signatures are really checked, by viem. An address holds a weight of
// 40, unless `data.standings` has other fields for it.
import { ApiError } from "../server.mjs";
import { walletIdOf } from "./wallet-account.mjs";

const BLOCK = { number: 19_000_000, hash: `0x${"b1".repeat(32)}`, time: "2026-03-02T09:30:11Z" };
const fields = (list) => list.split(",").map((field) => ({ type: field.split(" ")[0], name: field.split(" ")[1] }));

function typedDataOf({ id, title, choices, rulesHash }, { voter, choice, reason }, revision) {
  const words = typeof choice === "number" ? choices[choice - 1] : JSON.stringify(choice);
  return {
    domain: { name: "REChain DAO", version: "1" },
    primaryType: "Ballot",
    types: {
      EIP712Domain: fields("string name,string version"),
      Ballot: fields(
        "address voter,string proposal,string title,string choice,string reason,uint32 revision,bytes32 contentHash",
      ),
    },
    message: {
      voter,
      proposal: id,
      title,
      choice: words,
      reason: reason ?? "",
      revision,
      contentHash: `0x${rulesHash}`,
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
    if (!(await verifyTypedData({ ...typedDataOf(proposal, body, revision), address, signature }))) {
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
