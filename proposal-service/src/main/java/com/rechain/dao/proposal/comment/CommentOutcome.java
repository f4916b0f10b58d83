package com.rechain.dao.proposal.comment;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.Problem;
import java.util.UUID;

/** The result of adding a comment, editing one or taking one down. */
public sealed interface CommentOutcome {
    /** The comment was added. */
    record Added(CommentView comment) implements CommentOutcome {}

    /** The comment has the new text. */
    record Edited(CommentView comment) implements CommentOutcome {}

    /** The text of the comment was removed. */
    record TakenDown(UUID id) implements CommentOutcome {}

    /** The request is invalid. Nothing was stored. */
    record Malformed(FieldError error) implements CommentOutcome {}

    /** The proposal has no such comment. */
    record NoSuchComment(UUID id) implements CommentOutcome {}

    /** The caller is neither the author of the comment nor a moderator of the space. */
    record NotAllowed() implements CommentOutcome {}

    /** The state of the discussion, the caller or the comment does not allow the change. */
    record Refused(Problem problem) implements CommentOutcome {}
}
