package com.rechain.dao.proposal.comment;

import com.rechain.dao.platform.http.Created;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.UUID;

/** Turns the outcomes of changes to comments into HTTP responses. */
public final class CommentResponses {
    private CommentResponses() {}

    public static Response of(CommentOutcome outcome) {
        return switch (outcome) {
            case CommentOutcome.Added(CommentView comment) ->
                    Created.at(
                                    "/api/v1/proposals/%s/comments/%s"
                                            .formatted(comment.proposalId(), comment.id()))
                            .header(HttpHeaders.ETAG, comment.etag())
                            .entity(comment)
                            .build();
            case CommentOutcome.Edited(CommentView comment) ->
                    Response.ok(comment).header(HttpHeaders.ETAG, comment.etag()).build();
            case CommentOutcome.TakenDown _ -> Response.noContent().build();
            case CommentOutcome.Malformed(FieldError error) ->
                    ProblemResponses.of(PlatformProblem.malformed(error));
            case CommentOutcome.NoSuchComment(UUID id) -> noSuchComment(id);
            case CommentOutcome.NotAllowed _ ->
                    ProblemResponses.of(
                            PlatformProblem.FORBIDDEN.with(
                                    "Only the author of the comment and moderators may take it down."));
            case CommentOutcome.Refused(Problem problem) -> ProblemResponses.of(problem);
        };
    }

    public static Response noSuchComment(UUID id) {
        return ProblemResponses.of(
                PlatformProblem.NOT_FOUND.with("The proposal has no comment " + id + "."));
    }
}
