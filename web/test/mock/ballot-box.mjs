// The ballots, voters and counts of the mock, which the routes of votes share.
import { createHash } from "node:crypto";
import { canonicalJson, countVote, decidedBy } from "./app-code.mjs";
import { electorateOf, hexRootOf, labelOf } from "./archive.mjs";
import { ballotsOf } from "./ballots.mjs";
import { memberOf } from "./community.mjs";
import { idOf } from "./data.mjs";
import { ApiError } from "./server.mjs";
import { voteState } from "./views.mjs";

export const OVER = new Set([
  "TALLYING",
  "COMPLETED",
  "DEFEATED",
  "NO_QUORUM",
  "TIED",
  "VETOED",
  "SURVEY_DONE",
  "CHALLENGE",
]);
export const hash = (text) => createHash("sha256").update(text).digest("hex");
/** Who gave Ada their vote. Layla has voted in person since. */
const GIVERS = [
  ["omar", "2", null],
  ["friederike", "1", null],
  ["layla", "1", "layla"],
];

/** Sends a response that is not JSON. */
export function sendRaw(response, status, type, body, headers = {}) {
  response.writeHead(status, { "Cache-Control": "no-cache", ...(type && { "Content-Type": type }), ...headers });
  response.end(body);
  return new Promise(() => {});
}

export function ballotBox(data) {
  const find = ({ params }) => {
    const found = data.proposals.find(({ id }) => id === params.id);
    // voting-service learns of a proposal once it has its signatures.
    if (found === undefined || ["DRAFT", "SIGNING"].includes(found.state)) {
      throw new ApiError(404, "not-found");
    }
    return found;
  };
  const isSealed = ({ rules, state }) => rules.visibility === "HIDDEN_UNTIL_CLOSE" && state === "ACTIVE";
  const findUnsealed = (asked) => {
    const proposal = find(asked);
    if (isSealed(proposal)) {
      throw new ApiError(423, "result-sealed");
    }
    return proposal;
  };
  /** The ballots cast in the mock, and then the generated ballots of all other voters. */
  const allBallots = (proposal) => {
    const own = data.people.flatMap((person) => {
      const ballot = data.ballots.get(person.id)?.get(proposal.id);
      return ballot === undefined ? [] : [withReceipt(proposal, person, ballot)];
    });
    const voters = new Set(own.map(({ voterId }) => voterId));
    const others = ballotsOf(proposal, data.people).filter(({ voterId }) => !voters.has(voterId));
    return [
      ...own,
      ...others.map((ballot) => {
        const cast = { ...ballot, castAt: proposal.startsAt };
        addReceipt(proposal, { id: ballot.voterId, weight: ballot.weight }, cast);
        return { ...cast, ballotHash: cast.receipt.ballotHash };
      }),
    ];
  };
  const withReceipt = (proposal, person, ballot) => {
    if (ballot.receipt === undefined) {
      addReceipt(proposal, person, ballot);
    }
    if (proposal.state === "ACTIVE" && ballot.loggedAs !== ballot.receipt.ballotHash) {
      ballot.loggedAs = ballot.receipt.ballotHash;
      data.log.add(proposal.id, createHash("sha256").update(labelOf(ballot.receipt)).digest("hex"));
      data.log.add(proposal.id, ballot.loggedAs);
    }
    const { receipt, reason } = ballot;
    const { voterId, revision, choice, weight, ballotHash, castAt } = receipt;
    return {
      proposalId: proposal.id,
      voterId,
      revision,
      choice,
      reason,
      weight,
      castWeight: weight,
      ballotHash,
      castAt,
      receipt,
      receiptSignature: data.log.signReceipt(canonicalJson(receipt)),
      keyFingerprint: data.log.fingerprint,
    };
  };
  const addReceipt = (proposal, person, ballot) => {
    const receipt = {
      proposalId: proposal.id,
      voterId: person.id,
      revision: ballot.revision ?? 1,
      choice: ballot.choice,
      reasonHash: ballot.reason ? hash(ballot.reason) : null,
      weight: person.weight,
      rulesHash: proposal.rulesHash,
      nonce: hash(`${person.id}${proposal.id}${ballot.castAt}`).slice(0, 32),
      castAt: ballot.castAt,
    };
    ballot.reason ??= null;
    ballot.receipt = { ...receipt, ballotHash: hash(canonicalJson(receipt)) };
  };
  const count = (proposal) => {
    const ballots = allBallots(proposal);
    const cast = ballots.reduce((sum, { weight }) => sum + BigInt(weight), 0n);
    const people = data.people.reduce((sum, { weight }) => sum + BigInt(weight), 0n);
    const eligible = {
      weight: String(people > (cast * 3n) / 2n ? people : (cast * 3n) / 2n),
      voters: String(Math.max(data.people.length, Math.round(ballots.length * 1.5))),
      ...(proposal.withdrawn && { withdrawn: proposal.withdrawn }),
    };
    const groups = ballots.map(({ choice, weight }) => ({ choice, weight: BigInt(weight), ballots: 1n }));
    return countVote({ system: proposal.system, choices: proposal.choices, rules: proposal.rules, eligible, groups });
  };
  const tallyOf = (proposal) => {
    const result = count(proposal);
    const bar = (one) =>
      one
        ? {
            base: one.base,
            comparison: one.comparison,
            measured: one.measured,
            left: one.left,
            right: one.right,
            reached: one.holds,
          }
        : null;
    const best = [...result.scores].sort((one, other) => Number(other.score) - Number(one.score))[0];
    return {
      proposalId: proposal.id,
      state: voteState(proposal),
      endsAt: proposal.endsAt,
      asOf: data.at(0),
      ballots: Number(result.cast.ballots),
      weight: result.cast.weight,
      scores: result.scores.map(({ choice, label, score }) => ({
        choice,
        label,
        score,
        share: String(Math.round((Number(score) / (Number(result.cast.weight) || 1)) * 1e6) / 1e6),
      })),
      quorum: bar(result.quorum),
      approval: bar(result.approval),
      minimumApproval: bar(result.minimumApproval),
      veto: bar(result.veto),
      leading: Number(best.score) > 0 ? best.choice : null,
    };
  };
  const electorateRootOf = (proposal) => hexRootOf(electorateOf(allBallots(proposal), count(proposal).eligible));
  const resultOf = (proposal) => {
    const result = {
      ...count(proposal),
      proposalId: proposal.id,
      spaceId: proposal.spaceId,
      startsAt: proposal.startsAt,
      endsAt: proposal.endsAt,
      scheduledEndsAt: proposal.endsAt,
      rulesHash: proposal.rulesHash,
      electorateRoot: electorateRootOf(proposal),
    };
    return {
      proposalId: proposal.id,
      outcome: result.outcome,
      decidedBy: decidedBy(result),
      result,
      resultHash: hash(canonicalJson(result)),
      certifiedAt: proposal.endsAt,
    };
  };
  const flowsTo = (person) =>
    person.handle === "ada"
      ? GIVERS.map(([owner, amount, by], i) => ({
          number: i + 1,
          ownerId: idOf(owner),
          amount,
          path: [{ delegateId: person.id, scope: i === 0 ? "TOPIC:quay" : "SPACE", basisPoints: 10_000 }],
          overriddenBy: by && idOf(by),
        }))
      : [];
  const voterOf = (proposal, id) => {
    const person = data.people.find((one) => one.id === id);
    if (person === undefined || !memberOf(data, proposal.spaceId, id)) {
      throw new ApiError(404, "not-found");
    }
    const sum = (flows) => flows.reduce((together, { amount }) => together + BigInt(amount), 0n);
    const received = flowsTo(person);
    const back = sum(received.filter(({ overriddenBy }) => overriddenBy !== null));
    const sources = received.map(({ ownerId, amount, path }) => canonicalJson({ ownerId, amount, path }));
    const entry = {
      proposalId: proposal.id,
      userId: id,
      ownWeight: String(BigInt(person.weight) - sum(received) + back),
      receivedWeight: String(sum(received)),
      overriddenWeight: isSealed(proposal) ? null : String(back),
      weight: person.weight,
      sourcesRoot: sources.length === 0 ? null : hexRootOf(sources),
      received,
      given:
        person.handle === "mei"
          ? [
              {
                number: 9,
                ownerId: id,
                amount: person.weight,
                path: [{ delegateId: idOf("ada"), scope: "SPACE", basisPoints: 10_000 }],
                overriddenBy: null,
              },
            ]
          : [],
    };
    return { ...entry, leafHash: hash(canonicalJson(entry)) };
  };
  return {
    find,
    isSealed,
    findUnsealed,
    allBallots,
    withReceipt,
    addReceipt,
    count,
    tallyOf,
    electorateRootOf,
    resultOf,
    voterOf,
  };
}
