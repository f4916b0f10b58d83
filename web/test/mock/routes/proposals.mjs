// Mock routes for reading, writing, signing and stopping proposals, with those rules of the service that pages meet.
import { foldName } from "../community.mjs";
import { idOf } from "../data.mjs";
import { exampleProposals, withProposalDefaults } from "../proposal-examples.mjs";
import { ApiError, accepted, created, pageOf, signedIn } from "../server.mjs";
import { stageOf } from "../stage.mjs";
import { proposalSummary, proposalView } from "../views.mjs";

const rankOf = (one) => ["UPCOMING", "OPEN"].indexOf(stageOf(one));
const ORDERS = {
  current: (a, b) => rankOf(b) - rankOf(a) || a.endsAt.localeCompare(b.endsAt) * (rankOf(a) < 0 ? -1 : 1),
  newest: (a, b) => b.createdAt.localeCompare(a.createdAt),
  oldest: (a, b) => a.createdAt.localeCompare(b.createdAt),
  endsAt: (a, b) => a.endsAt.localeCompare(b.endsAt),
  "-endsAt": (a, b) => b.endsAt.localeCompare(a.endsAt),
};
const FIXED = new Set(["basic", "optimistic"]);
const WORDING = ["title", "body", "system", "choices", "labels", "rules", "startsAt", "endsAt", "actions"];

const etagOf = ({ version, state }) => `"${version}-${state.toLowerCase()}"`;

/** RFC 7396. */
function merge(target, patch) {
  const result = { ...target };
  for (const [name, value] of Object.entries(patch)) {
    if (value === null) {
      delete result[name];
    } else {
      const isObject = typeof value === "object" && !Array.isArray(value);
      result[name] = isObject ? merge(result[name] ?? {}, value) : value;
    }
  }
  return result;
}

/** The first flaws that people make; the real service knows more. */
function flaws({ title = "", system, choices, rules }) {
  const errors = [];
  const add = (field, rule) => errors.push({ field, rule, message: `It breaks the rule ${rule}.` });
  if (title === "") {
    add("title", "length");
  }

  if (!FIXED.has(system) && (choices ?? []).length < (rules?.method?.seats ? 1 : 2)) {
    add("choices", "count");
  }
  return errors;
}

export default (data) => {
  data.proposals = [...data.proposals.map((one) => withProposalDefaults(one, data.at)), ...exampleProposals(data.at)];
  data.versions = new Map();
  const note = (draft) => {
    const content = Object.fromEntries(WORDING.map((name) => [name, draft[name]]));
    const version = { revision: draft.revision, editedAt: draft.updatedAt, editedBy: draft.authorId, content };
    data.versions.set(draft.id, [{ ...version, published: false }, ...(data.versions.get(draft.id) ?? [])]);
  };
  const find = ({ params, me }) => {
    const found = data.proposals.find(({ id }) => id === params.id);
    if (found === undefined || (found.state === "DRAFT" && found.authorId !== me?.id)) {
      throw new ApiError(404, "not-found");
    }
    return found;
  };
  const change = (proposal, changes) => {
    Object.assign(proposal, changes, { version: proposal.version + 1, updatedAt: data.at(0) });
    return proposal;
  };
  const own = (asked) => {
    signedIn(asked);
    const draft = find(asked);
    const expected = asked.request.headers["if-match"];
    if (draft.state !== "DRAFT") {
      throw new ApiError(409, "state-conflict");
    }
    if (expected && expected !== etagOf(draft)) {
      throw new ApiError(412, "precondition-failed");
    }
    return draft;
  };
  const answer = ({ response }, proposal) => {
    response.setHeader("ETag", etagOf(proposal));
    return proposalView(proposal);
  };
  const write = (draft, content) => {
    const errors = flaws(content);
    if (errors.length > 0) {
      throw new ApiError(400, "malformed-request", { errors });
    }
    Object.assign(draft, {
      ...content,
      choices: FIXED.has(content.system) ? ["For", "Against", "Abstain"] : content.choices,
      labels: content.labels ?? [],
      rules: content.rules ?? null,
      startsAt: content.startsAt ?? null,
      actions: content.actions ?? [],
    });
    note(draft);
    return draft;
  };

  // The author of this one has changed it twice before it was published.
  const rewritten = data.proposals.find(({ revision }) => revision === 3);
  const { title, body } = rewritten;
  for (const [revision, texts] of [
    [1, { title: "Open the boathouse on Sundays", body: body.replace("forty pines", "twenty pines") }],
    [2, { title, body: body.replace("1,200", "900") }],
    [3, {}],
  ]) {
    note({ ...rewritten, ...texts, revision, updatedAt: data.at(-80 + revision) });
  }
  data.versions.get(rewritten.id)[0].published = true;

  return {
    "GET /api/v1/proposals": ({ query, me }) => {
      const author = query.get("authorId") === "me" ? me?.id : query.get("authorId");
      const fits = (name, value) => !query.get(name) || [value].flat().includes(query.get(name));
      const found = data.proposals.filter(
        (one) =>
          fits("state", one.state) &&
          fits("stage", stageOf(one)) &&
          fits("spaceId", one.spaceId) &&
          fits("label", one.labels) &&
          (!author || one.authorId === author) &&
          foldName(one.title).includes(foldName(query.get("q") ?? "")) &&
          (one.state !== "DRAFT" || (one.authorId === me?.id && query.get("sort") !== "current")),
      );
      return pageOf(found.sort(ORDERS[query.get("sort") ?? "newest"]).map(proposalSummary), query);
    },
    "POST /api/v1/proposals": (asked) => {
      const { id: authorId } = signedIn(asked);
      const id = idOf(`draft ${data.proposals.length}`);
      const rest = { id, authorId, spaceId: asked.body.spaceId, state: "DRAFT", publishedAt: null, rules: null };
      const now = { createdAt: data.at(0), updatedAt: data.at(0), number: data.proposals.length + 1 };
      const draft = write(withProposalDefaults({ ...rest, ...now, votes: [] }, data.at), asked.body);
      data.proposals.push(draft);
      return created(answer(asked, draft));
    },
    "GET /api/v1/proposals/{id}": (asked) => answer(asked, find(asked)),
    "PATCH /api/v1/proposals/{id}": (asked) => {
      const draft = own(asked);
      const before = Object.fromEntries(WORDING.map((name) => [name, draft[name]]));
      const { choices, ...after } = merge(before, asked.body);
      // Fixed choices belong to the system, not to the draft.
      const kept = FIXED.has(before.system) && !asked.body.choices ? {} : { choices };
      write(Object.assign(draft, { revision: draft.revision + 1 }), { ...after, ...kept });
      return answer(asked, change(draft, {}));
    },
    "DELETE /api/v1/proposals/{id}": (asked) => {
      data.proposals.splice(data.proposals.indexOf(own(asked)), 1);
    },
    "POST /api/v1/proposals/{id}/publish": (asked) => {
      const draft = own(asked);
      const { signOffs, proposing, defaultRules } = data.settings.get(draft.spaceId).at(-1);
      const isOpen = ({ state, authorId }) => authorId === draft.authorId && ["ACTIVE", "PENDING"].includes(state);
      if (proposing.openPerAuthor && data.proposals.filter(isOpen).length >= proposing.openPerAuthor) {
        throw new ApiError(409, "too-many-proposals", { cap: "openPerAuthor", most: proposing.openPerAuthor });
      }
      if (Date.parse(draft.endsAt) < Date.now()) {
        throw new ApiError(409, "schedule-passed");
      }
      const signing = signOffs.count > 0 ? { required: signOffs.count, role: signOffs.role, signed: 0 } : null;
      const state = signing ? "SIGNING" : draft.startsAt ? "PENDING" : "ACTIVE";
      const rules = { ...defaultRules, ...draft.rules };
      const startsAt = draft.startsAt ?? (signing ? null : data.at(0));
      return answer(asked, change(draft, { state, signing, startsAt, publishedAt: data.at(0), rules }));
    },
    "GET /api/v1/proposals/{id}/versions": (asked) => {
      const proposal = find(asked);
      const all = data.versions.get(proposal.id) ?? [];
      return pageOf(
        all.filter(({ published }) => published || proposal.authorId === asked.me?.id),
        asked.query,
      );
    },
    "POST /api/v1/proposals/{id}/cancel": (asked) => {
      const cancellation = { by: signedIn(asked).id, at: data.at(0), reason: asked.body.reason };
      return answer(asked, change(find(asked), { state: "CANCELED", cancellation }));
    },
    "PUT /api/v1/proposals/{id}/withdrawals/{choice}": (asked) => {
      signedIn(asked);
      const proposal = find(asked);
      const withdrawn = [...new Set([...(proposal.withdrawn ?? []), Number(asked.params.choice)])].sort(
        (a, b) => a - b,
      );
      change(proposal, { withdrawn });
      return { withdrawn };
    },
    "POST /api/v1/proposals/{id}/veto": (asked) => {
      const veto = { by: signedIn(asked).id, at: data.at(0), reason: asked.body.reason };
      return answer(asked, change(find(asked), { state: "VETOED", veto }));
    },
    "GET /api/v1/proposals/{id}/sign": (asked) =>
      (find(asked).signers ?? []).map((handle) => ({ userId: idOf(handle), signedAt: data.at(-5) })),
    "POST /api/v1/proposals/{id}/sign": (asked) => {
      const { handle } = signedIn(asked);
      const proposal = find(asked);
      const signers = [...new Set([...(proposal.signers ?? []), handle])];
      const signing = { ...proposal.signing, signed: signers.length };
      const isEnough = signing.signed >= signing.required;
      return answer(
        asked,
        change(proposal, { signers, signing, ...(isEnough && { state: "ACTIVE", startsAt: data.at(0) }) }),
      );
    },
    "DELETE /api/v1/proposals/{id}/sign": (asked) => {
      const { handle } = signedIn(asked);
      const proposal = find(asked);
      const signers = proposal.signers.filter((one) => one !== handle);
      return answer(asked, change(proposal, { signers, signing: { ...proposal.signing, signed: signers.length } }));
    },
    "GET /api/v1/proposals/{id}/execution": (asked) => executionOf(find(asked), data.at),
    "POST /api/v1/proposals/{id}/execute": (asked) =>
      accepted(executionOf(change(find(asked), { failedAt: 3, state: "QUEUED" }), data.at)),
    "POST /api/v1/proposals/{id}/actions/{position}/done": (asked) => {
      const position = Number(asked.params.position);
      const proposal = change(find(asked), {
        failedAt: position + 1,
        ticked: { position, by: signedIn(asked).id, note: asked.body.note },
      });
      const isDone = position === proposal.actions.length;
      const after = isDone ? change(proposal, { state: "EXECUTED", executedAt: data.at(0) }) : proposal;
      return accepted(executionOf(after, data.at));
    },
  };
};

/** Everything before the action that failed is done. */
function executionOf(proposal, at) {
  const { id, state, actions, failedAt = 1 } = proposal;
  const failure = "HTTP 410: this address is no longer used";
  const attempts = [1, 2].map((attempt) => ({
    attempt,
    startedAt: at(-30 + attempt),
    endedAt: at(-30 + attempt),
    result: attempt === 1 ? "UNSURE" : "REFUSED",
    detail: attempt === 1 ? "No response within 10 seconds" : failure,
  }));
  return {
    proposalId: id,
    state,
    actions: actions.map((action, i) => {
      const isDone = i + 1 < failedAt;
      const hasFailed = i + 1 === failedAt && state === "EXECUTED_WITH_ERRORS";
      const isManual = action.kind === "MANUAL" && isDone;
      const example = { by: idOf("mei"), note: "They are in the blue folder." };
      const { by, note } = proposal.ticked?.position === i + 1 ? proposal.ticked : example;
      return {
        position: i + 1,
        action,
        status: isDone ? "DONE" : hasFailed ? "FAILED" : "PENDING",
        executionId: null,
        doneAt: isDone ? at(-28) : null,
        doneBy: isManual ? by : null,
        note: isManual ? note : null,
        attempts: hasFailed ? attempts : [],
      };
    }),
  };
}
