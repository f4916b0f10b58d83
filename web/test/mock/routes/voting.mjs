// Mock routes for ballots, tallies and results, which are really counted. `data.hasStreams` enables live tallies;
// `data.isDown` drops the responses to ballots.
import { createHash } from "node:crypto";
import { canonicalJson, countVote, decidedBy, withDefaultRules } from "../app-code.mjs";
import { archiveOf, electorateOf, hexRootOf, labelOf } from "../archive.mjs";
import { ballotsOf } from "../ballots.mjs";
import { memberOf } from "../community.mjs";
import { idOf } from "../data.mjs";
import { createLog } from "../log.mjs";
import { ApiError, created, Download, pageOf, signedIn } from "../server.mjs";
import { voteState } from "../views.mjs";
import { workbook } from "../workbook.mjs";

const METHODS = {
  budget: { budget: "9000", costs: ["2400", "5200", "3100"] },
  stv: { seats: "3" },
};
const OVER = new Set(["TALLYING", "COMPLETED", "DEFEATED", "NO_QUORUM", "TIED", "VETOED", "SURVEY_DONE", "CHALLENGE"]);
const hash = (text) => createHash("sha256").update(text).digest("hex");
/** Who gave Ada their vote. Layla has voted in person since. */
const GIVERS = [
  ["omar", "2", null],
  ["friederike", "1", null],
  ["layla", "1", "layla"],
];

/** Answers with something else than JSON. */
function answer(response, status, type, body, headers = {}) {
  response.writeHead(status, { "Cache-Control": "no-cache", ...(type && { "Content-Type": type }), ...headers });
  response.end(body);
  return new Promise(() => {});
}

/** A table as the file that was asked for. */
function fileOf(name, { query }, table) {
  const isWorkbook = query.get("format") === "xlsx";
  const content = isWorkbook ? workbook(table.split("\n").map((line) => line.split(","))) : table;
  return new Download(`${name}.${isWorkbook ? "xlsx" : "csv"}`, content);
}

export default (data) => {
  data.log = createLog();
  /** Freezes the rules of a proposal. Tests make a vote of any system with it. */
  data.freeze = (proposal, changes = {}) => {
    const hasSides = changes.system === "basic" || changes.system === "optimistic";
    Object.assign(proposal, hasSides && { choices: ["For", "Against", "Abstain"] }, changes);
    const method = { ...METHODS[proposal.system], ...proposal.rules?.method };
    const own = proposal.system === "basic" || changes.rules ? proposal.rules : {};
    proposal.rules = withDefaultRules(proposal.system, { ...own, ...(Object.keys(method).length > 0 && { method }) });
    proposal.rulesHash = hash(canonicalJson(proposal.rules));
    return proposal;
  };
  for (const proposal of data.proposals) {
    if (!proposal.rules?.system) {
      data.freeze(proposal);
    }
  }
  const streams = new Set();
  const find = ({ params }) => {
    const found = data.proposals.find(({ id }) => id === params.id);
    // voting-service learns of a proposal once it has its signatures.
    if (found === undefined || ["DRAFT", "SIGNING"].includes(found.state)) {
      throw new ApiError(404, "not-found");
    }
    return found;
  };
  const sealed = ({ rules, state }) => rules.visibility === "HIDDEN_UNTIL_CLOSE" && state === "ACTIVE";
  const open = (asked) => {
    const proposal = find(asked);
    if (sealed(proposal)) {
      throw new ApiError(423, "result-sealed");
    }
    return proposal;
  };
  /** Those of the data and those that were cast since, by people whose ballots have a receipt. */
  const all = (proposal) => {
    const own = data.people.flatMap((person) => {
      const ballot = data.ballots.get(person.id)?.get(proposal.id);
      return ballot === undefined ? [] : [complete(proposal, person, ballot)];
    });
    const voters = new Set(own.map(({ voterId }) => voterId));
    const others = ballotsOf(proposal, data.people).filter(({ voterId }) => !voters.has(voterId));
    return [
      ...own,
      ...others.map((ballot) => {
        const cast = { ...ballot, castAt: proposal.startsAt };
        store(proposal, { id: ballot.voterId, weight: ballot.weight }, cast);
        return { ...cast, ballotHash: cast.receipt.ballotHash };
      }),
    ];
  };
  const complete = (proposal, person, ballot) => {
    if (ballot.receipt === undefined) {
      store(proposal, person, ballot);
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
  /** Adds the receipt. */
  const store = (proposal, person, ballot) => {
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
  const counted = (proposal) => {
    const ballots = all(proposal);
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
    const result = counted(proposal);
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
  const electorateRootOf = (proposal) => hexRootOf(electorateOf(all(proposal), counted(proposal).eligible));
  const resultOf = (proposal) => {
    const result = {
      ...counted(proposal),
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
  const announce = (proposal) => {
    for (const stream of streams) {
      if (stream.id === proposal.id) {
        stream.send();
      }
    }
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
      overriddenWeight: sealed(proposal) ? null : String(back),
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
  const mayVote = (asked, proposal) => {
    const me = signedIn(asked);
    if (!proposal.rules.token && !memberOf(data, proposal.spaceId, me.id)) {
      return "NOT_ELIGIBLE";
    }
    return proposal.state === "ACTIVE" ? null : "NOT_OPEN";
  };
  const mine = (asked, proposal) => data.ballots.get(signedIn(asked).id)?.get(proposal.id);
  const isFinal = ({ rules }) => rules.changeOfVote === "NONE";
  const csv = (proposal) =>
    `\ufeffvoterId,choiceText,choice,weight,castWeight,reason,castAt,revision,ballotHash\r\n${all(proposal)
      .sort((one, other) => (one.voterId < other.voterId ? -1 : 1))
      .map((one) =>
        [
          one.voterId,
          "",
          canonicalJson(one.choice),
          one.weight,
          one.castWeight,
          one.reason ?? "",
          one.castAt,
          one.revision,
          one.ballotHash,
        ]
          .map((cell) => (/[",;\r\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell))
          .join(","),
      )
      .join("\r\n")}\r\n`;

  return {
    "GET /api/v1/proposals/{id}/ballot": (asked) => {
      const proposal = find(asked);
      const ballot = mine(asked, proposal);
      if (ballot === undefined) {
        throw new ApiError(404, "not-found");
      }
      return complete(proposal, asked.me, ballot);
    },
    "GET /api/v1/proposals/{id}/ballot/status": async (asked) => {
      const proposal = find(asked);
      const ballot = mine(asked, proposal);
      const isVoter = memberOf(data, proposal.spaceId, asked.me.id);
      return {
        voter: isVoter ? await voterOf(proposal, asked.me.id) : null,
        ballot: ballot === undefined ? null : await complete(proposal, asked.me, ballot),
      };
    },
    "POST /api/v1/proposals/{id}/ballot/preview": (asked) => {
      const proposal = find(asked);
      const before = mine(asked, proposal);
      const { choice } = asked.body;
      const refused = mayVote(asked, proposal) ?? (before && isFinal(proposal) ? "ALREADY_VOTED" : null);
      return refused
        ? { choice, outcome: refused }
        : {
            choice,
            outcome: before ? "REPLACE" : "FIRST",
            weight: asked.me.weight,
            ...(before && { replaces: before.revision ?? 1 }),
          };
    },
    "PUT /api/v1/proposals/{id}/ballot": async (asked) => {
      const proposal = find(asked);
      if (proposal.rules.token) {
        asked.me = await data.signerOf(proposal, asked.body);
      }
      const refused = mayVote(asked, proposal);
      if (refused) {
        throw refused === "NOT_OPEN" ? new ApiError(409, "state-conflict") : new ApiError(403, "not-eligible");
      }
      const key = asked.body.signature ?? asked.request.headers["idempotency-key"];
      const before = mine(asked, proposal);
      if (data.isDown === "before") {
        asked.request.socket.destroy();
        return new Promise(() => {});
      }
      if (before?.key !== key || key === undefined) {
        if (before && isFinal(proposal)) {
          throw new ApiError(409, "already-voted");
        }
        const { choice, reason } = asked.body;
        const ballot = {
          choice,
          reason,
          key,
          castAt: data.at(0),
          revision: (before?.revision ?? (before ? 1 : 0)) + 1,
        };
        store(proposal, asked.me, ballot);
        data.ballots.set(asked.me.id, new Map([...(data.ballots.get(asked.me.id) ?? []), [proposal.id, ballot]]));
        announce(proposal);
      }
      if (data.isDown) {
        asked.request.socket.destroy();
        return new Promise(() => {});
      }
      const { receipt } = mine(asked, proposal);
      asked.response.setHeader("Receipt-Signature", data.log.signReceipt(canonicalJson(receipt)));
      asked.response.setHeader("Key-Fingerprint", data.log.fingerprint);
      return receipt.revision === 1 ? created(receipt) : receipt;
    },
    "GET /api/v1/proposals/{id}/tally": (asked) => {
      const tally = tallyOf(open(asked));
      const etag = `"${hash(canonicalJson({ ...tally, asOf: "" })).slice(0, 16)}"`;
      if (asked.request.headers["if-none-match"] === etag) {
        return answer(asked.response, 304, null, undefined, { ETag: etag });
      }
      asked.response.setHeader("ETag", etag);
      return tally;
    },
    "GET /api/v1/proposals/{id}/stream": async (asked) => {
      if (!data.hasStreams) {
        throw new ApiError(404, "not-found");
      }
      const proposal = open(asked);
      const { response, request, query, me } = asked;
      let event = Number(request.headers["last-event-id"] ?? 0);
      const own = me &&
        query.has("status") && {
          status: await asked.get(`/api/v1/proposals/${proposal.id}/ballot/status`),
          pending: query.has("pending") ? await asked.get("/api/v1/users/me/pending-votes?limit=100") : undefined,
        };
      response.writeHead(200, { "Content-Type": "text/event-stream", "Cache-Control": "no-store" });
      if (own) {
        response.write(`event: mine\ndata: ${JSON.stringify(own)}\n\n`);
      }
      const send = () => response.write(`id: ${++event}\nevent: tally\ndata: ${JSON.stringify(tallyOf(proposal))}\n\n`);
      const stream = { id: proposal.id, send };
      streams.add(stream);
      response.on("close", () => streams.delete(stream));
      send();
      return new Promise(() => {});
    },
    "GET /api/v1/proposals/{id}/result": (asked) => {
      const proposal = open(asked);
      if (!OVER.has(proposal.state)) {
        throw new ApiError(404, proposal.state === "CANCELED" ? "no-result" : "result-not-ready", {
          endsAt: proposal.endsAt,
        });
      }
      return resultOf(proposal);
    },
    "GET /api/v1/proposals/{id}/ballots/export/vote-file": (asked) => {
      const proposal = open(asked);
      if (!OVER.has(proposal.state)) {
        throw new ApiError(404, "result-not-ready", { endsAt: proposal.endsAt });
      }
      const { id, choices, rules } = proposal;
      const ballots = all(proposal).map(({ choice, weight }) => ({ choice, weight }));
      const file = JSON.stringify({ choices, rules, eligible: counted(proposal).eligible, ballots });
      const headers = { "Content-Disposition": `attachment; filename="vote-${id}.json"` };
      return answer(asked.response, 200, "application/json", file, headers);
    },
    "GET /api/v1/proposals/{id}/ballots/export/archive": (asked) => {
      const proposal = open(asked);
      const zip = archiveOf(data.log, proposal, resultOf(proposal), all(proposal));
      const headers = { "Content-Disposition": `attachment; filename="archive-${proposal.id}.zip"` };
      return answer(asked.response, 200, "application/zip", zip, headers);
    },
    "GET /api/v1/proposals/{id}/ballots": (asked) => {
      const ballots = all(open(asked)).map(
        ({ receipt, receiptSignature, keyFingerprint, proposalId, ...ballot }) => ballot,
      );
      return pageOf(ballots, asked.query);
    },
    "GET /api/v1/proposals/{id}/ballots/export": (asked) => fileOf("ballots", asked, csv(open(asked))),
    "GET /api/v1/proposals/{id}/ballots/export/checksum": (asked) =>
      answer(asked.response, 200, "text/plain", `SHA256 (ballots.csv) = ${hash(csv(open(asked)))}\n`),
    "GET /api/v1/proposals/{id}/result/export": (asked) => {
      const { scores } = counted(open(asked));
      return fileOf(
        "result",
        asked,
        `option,score\n${scores.map(({ label, score }) => `${label},${score}\n`).join("")}`,
      );
    },
    "GET /api/v1/proposals/{id}/electorate": (asked) => {
      const { id, startsAt } = find(asked);
      return {
        proposalId: id,
        at: startsAt,
        state: "READY",
        voters: data.people.length,
        totalWeight: "400",
        merkleRoot: electorateRootOf(find(asked)),
        readyAt: startsAt,
        ...(find(asked).rules?.token && { block: { number: 115, hash: `0x${"b".repeat(64)}`, time: startsAt } }),
        ...(data.waitingFor && { state: "WAITING", waitingFor: data.waitingFor }),
      };
    },
    "GET /api/v1/proposals/{id}/electorate/voters": (asked) => {
      const proposal = find(asked);
      const members = data.people.filter(({ id }) => memberOf(data, proposal.spaceId, id));
      const voters = members.map(({ id }) => voterOf(proposal, id));
      return pageOf(
        voters.map(({ userId, ownWeight, receivedWeight }) => ({ userId, ownWeight, receivedWeight })),
        asked.query,
      );
    },
    "GET /api/v1/proposals/{id}/electorate/{userId}": (asked) => voterOf(find(asked), asked.params.userId),
    "GET /api/v1/proposals/{id}/electorate/{userId}/received": (asked) =>
      pageOf(voterOf(find(asked), asked.params.userId).received, asked.query),
  };
};
