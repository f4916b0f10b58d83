// Mock routes for comments, and for reporting and hiding them.
import { exampleComments, reportedComments } from "../comment-examples.mjs";
import { findOr404 } from "../community.mjs";
import { idOf } from "../data.mjs";
import { ApiError, created, pageOf, signedIn } from "../server.mjs";

const COMMENT = "/api/v1/proposals/{id}/comments/{commentId}";

export default (data) => {
  data.comments = new Map();
  data.discussions = new Map();
  const reported = reportedComments(idOf("Plant forty trees along the windward road"), data.at);
  data.comments.set(
    reported[0].comment.proposalId,
    reported.map(({ comment }) => comment),
  );
  data.reports = reported.map(({ comment, report }) => ({ commentId: comment.id, ...report }));

  const of = (id) => {
    if (!data.comments.has(id)) {
      const proposal = data.proposals.find((one) => one.id === id);
      const isDiscussed = proposal?.state === "ACTIVE" && proposal.labels.length > 0;
      data.comments.set(id, isDiscussed ? exampleComments(id, data.at) : []);
    }
    return data.comments.get(id);
  };
  const wanted = ({ params }) => findOr404(of(params.id), ({ id }) => id === params.commentId);
  const view = ({ texts, ...comment }) => comment;
  const settle = (asked, changes) => {
    signedIn(asked);
    data.reports = data.reports.filter(({ commentId }) => commentId !== asked.params.commentId);
    return Object.assign(wanted(asked), changes);
  };
  const discussionOf = (id) =>
    data.discussions.get(id) ?? { proposalId: id, open: true, closedAt: null, closedBy: null, reason: null };
  return {
    "GET /api/v1/proposals/{id}/comments": ({ params, query }) => ({
      ...pageOf(of(params.id).map(view), query),
      discussion: discussionOf(params.id),
    }),
    "POST /api/v1/proposals/{id}/comments": (asked) => {
      const { id: authorId } = signedIn(asked);
      const { params, body } = asked;
      const muted = data.muted.find(({ userId }) => userId === authorId);
      if (muted) {
        throw new ApiError(403, "muted", { mutedUntil: muted.mutedUntil });
      }
      const now = data.at(0);
      const comment = {
        id: idOf(`${params.id}/${of(params.id).length}`),
        proposalId: params.id,
        authorId,
        parentId: body.parentId ?? null,
        body: body.body,
        createdAt: now,
        editedAt: null,
        deletedAt: null,
        hiddenAt: null,
        hideReason: null,
        revision: 1,
        texts: [{ revision: 1, body: body.body, writtenAt: now }],
      };
      of(params.id).push(comment);
      return created(view(comment));
    },
    [`PUT ${COMMENT}`]: (asked) => {
      const comment = wanted(asked);
      if (asked.request.headers["if-match"] !== `"${comment.revision}"`) {
        throw new ApiError(412, "precondition-failed");
      }
      const { body } = asked.body;
      const revision = comment.revision + 1;
      comment.texts.push({ revision, body, writtenAt: data.at(0) });
      return view(Object.assign(comment, { body, revision, editedAt: data.at(0) }));
    },
    [`DELETE ${COMMENT}`]: (asked) => void settle(asked, { body: null, deletedAt: data.at(0) }),
    [`GET ${COMMENT}/revisions`]: (asked) => ({
      commentId: asked.params.commentId,
      revisions: wanted(asked).texts,
    }),
    [`POST ${COMMENT}/report`]: (asked) => {
      const { id: reporterId } = signedIn(asked);
      data.reports.push({
        commentId: wanted(asked).id,
        reporterId,
        reason: asked.body.reason,
        reportedAt: data.at(0),
      });
    },
    [`POST ${COMMENT}/hide`]: (asked) =>
      void settle(asked, { body: null, hiddenAt: data.at(0), hideReason: asked.body.reason }),
    [`POST ${COMMENT}/show`]: (asked) =>
      void settle(asked, { body: wanted(asked).texts.at(-1).body, hiddenAt: null, hideReason: null }),
    [`POST ${COMMENT}/dismiss-reports`]: (asked) => void settle(asked, {}),
    "GET /api/v1/proposals/reports": ({ query }) => {
      const all = [...data.comments.values()].flat();
      const reports = data.reports.map(({ commentId, ...report }) => {
        const { proposalId, authorId, body } = all.find(({ id }) => id === commentId);
        return { proposalId, commentId, authorId, body, ...report };
      });
      const isThere = ({ proposalId }) =>
        data.proposals.find(({ id }) => id === proposalId).spaceId === query.get("spaceId");
      return pageOf(reports.filter(isThere), query);
    },
    "GET /api/v1/proposals/{id}/discussion": ({ params: { id } }) => discussionOf(id),
    "POST /api/v1/proposals/{id}/discussion/close": (asked) => {
      const { id } = signedIn(asked);
      const closed = { open: false, closedAt: data.at(0), closedBy: id, reason: asked.body.reason };
      data.discussions.set(asked.params.id, { proposalId: asked.params.id, ...closed });
    },
    "POST /api/v1/proposals/{id}/discussion/open": (asked) => {
      signedIn(asked);
      data.discussions.delete(asked.params.id);
    },
  };
};
