// Mock routes for ballots, tallies and results, which are really counted. `data.hasStreams` enables live tallies;
// `data.isDown` drops the responses to ballots.
import { canonicalJson, withDefaultRules } from "../app-code.mjs";
import { ballotBox, hash, OVER, sendRaw } from "../ballot-box.mjs";
import { memberOf } from "../community.mjs";
import { createLog } from "../log.mjs";
import { ApiError, created, pageOf, signedIn } from "../server.mjs";

const METHODS = {
  budget: { budget: "9000", costs: ["2400", "5200", "3100"] },
  stv: { seats: "3" },
};
export default (data) => {
  const { find, findUnsealed, allBallots, withReceipt, addReceipt, tallyOf, resultOf, voterOf } = ballotBox(data);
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
  const announce = (proposal) => {
    for (const stream of streams) {
      if (stream.id === proposal.id) {
        stream.send();
      }
    }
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

  return {
    "GET /api/v1/proposals/{id}/ballot": (asked) => {
      const proposal = find(asked);
      const ballot = mine(asked, proposal);
      if (ballot === undefined) {
        throw new ApiError(404, "not-found");
      }
      return withReceipt(proposal, asked.me, ballot);
    },
    "GET /api/v1/proposals/{id}/ballot/status": async (asked) => {
      const proposal = find(asked);
      const ballot = mine(asked, proposal);
      const isVoter = memberOf(data, proposal.spaceId, asked.me.id);
      return {
        voter: isVoter ? await voterOf(proposal, asked.me.id) : null,
        ballot: ballot === undefined ? null : await withReceipt(proposal, asked.me, ballot),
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
        addReceipt(proposal, asked.me, ballot);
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
      const tally = tallyOf(findUnsealed(asked));
      const etag = `"${hash(canonicalJson({ ...tally, asOf: "" })).slice(0, 16)}"`;
      if (asked.request.headers["if-none-match"] === etag) {
        return sendRaw(asked.response, 304, null, undefined, { ETag: etag });
      }
      asked.response.setHeader("ETag", etag);
      return tally;
    },
    "GET /api/v1/proposals/{id}/stream": async (asked) => {
      if (!data.hasStreams) {
        throw new ApiError(404, "not-found");
      }
      const proposal = findUnsealed(asked);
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
      const proposal = findUnsealed(asked);
      if (!OVER.has(proposal.state)) {
        throw new ApiError(404, proposal.state === "CANCELED" ? "no-result" : "result-not-ready", {
          endsAt: proposal.endsAt,
        });
      }
      return resultOf(proposal);
    },
    "GET /api/v1/proposals/{id}/ballots": (asked) => {
      const ballots = allBallots(findUnsealed(asked)).map(
        ({ receipt, receiptSignature, keyFingerprint, proposalId, ...ballot }) => ballot,
      );
      return pageOf(ballots, asked.query);
    },
  };
};
