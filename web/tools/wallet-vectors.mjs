// Prints the test vectors of tally/chain. viem computes them, so that our code is not compared with itself.
//   node tools/wallet-vectors.mjs > ../tally/chain/src/test/resources/viem.jsonl
import { encodeFunctionData, hashMessage, hashTypedData, keccak256, multicall3Abi, sha256, toHex } from "viem";
import { privateKeyToAccount } from "viem/accounts";

const TEXTS = ["", "For", 'Grüße, "all"\n\\', "نعم 🌳", "x".repeat(136)];
const field = (text) => ({ name: text.split(" ")[1], type: text.split(" ")[0] });
const types = {
  EIP712Domain: ["string name", "string version"].map(field),
  Ballot: "address voter,string proposal,string title,string choice,string reason,uint32 revision,bytes32 contentHash"
    .split(",")
    .map(field),
};

// The public keys of 122 and 153 have a coordinate that begins with a zero byte.
for (const [i, key] of [1, 2, 3, 4, 5, 6, 122, 153].entries()) {
  const account = privateKeyToAccount(toHex(key, { size: 32 }));
  const [text, title, choice, reason] = [0, 1, 2, 3].map((shift) => TEXTS[(i + shift) % TEXTS.length]);
  const voter = account.address.toLowerCase();
  const proposal = `0198f6a2-7c00-7000-8000-5a17c3e9b00${i}`;
  const message = { voter, proposal, title, choice, reason, revision: 23 ** i, contentHash: keccak256(toHex(i)) };
  const typedData = { types, primaryType: "Ballot", domain: { name: "REChain DAO", version: "1" }, message };
  const calls = [text, title].map((data) => ({ target: voter, allowFailure: true, callData: toHex(data) }));
  const vector = {
    address: account.address,
    accountHash: sha256(toHex(`eip155:137:${voter}`)),
    text,
    textHash: hashMessage(text),
    textSignature: await account.signMessage({ message: text }),
    typedData,
    ballotHash: hashTypedData(typedData),
    ballotSignature: await account.signTypedData(typedData),
    multicall: encodeFunctionData({ abi: multicall3Abi, functionName: "aggregate3", args: [calls] }),
  };
  process.stdout.write(`${JSON.stringify(vector)}\n`);
}
