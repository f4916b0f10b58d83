package com.rechain.dao.proposal.comment.moderation;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.comment.discussion.ModerationEntry;
import com.rechain.dao.proposal.comment.discussion.ModerationLog;
import com.rechain.dao.proposal.proposal.access.ProposalAccess;
import com.rechain.dao.proposal.proposal.api.PageParameters;
import com.rechain.dao.proposal.proposal.api.RequiredSpace;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP route to the log of what moderators did, for everyone who sees the space. */
@Path("/api/v1/proposals/moderation-log")
@Tag(name = "comments")
@RunOnVirtualThread
public class ModerationLogResource {
    private final ModerationLog log;
    private final ProposalAccess access;
    private final CurrentCaller caller;

    ModerationLogResource(ModerationLog log, ProposalAccess access, CurrentCaller caller) {
        this.log = log;
        this.access = access;
        this.caller = caller;
    }

    /** A page of the log, for the OpenAPI document only. */
    @Schema(name = "ModerationEntryPage")
    record EntryPage(List<ModerationEntry> items, @Nullable String nextCursor) {}

    @GET
    @Operation(
            operationId = "moderationLog",
            summary = "Lists what moderators of a space did, newest first",
            description = "For everyone who sees the space.")
    @APIResponseSchema(value = EntryPage.class, responseDescription = "One page")
    @Problems("not-found: no such space")
    @Problems("membership-unknown")
    public Response log(
            @QueryParam("spaceId") @Nullable UUID spaceId,
            @QueryParam("limit") @Nullable String limit,
            @QueryParam("cursor") @Nullable String cursor) {
        int size = PageParameters.limit(limit);
        if (spaceId == null) {
            return RequiredSpace.missing();
        }
        return switch (access.ofSpace(spaceId, caller.userId().orElse(null))) {
            case OPEN, MEMBERS -> Ok.forTheCaller(log.page(spaceId, size, cursor));
            case HIDDEN ->
                    ProblemResponses.of(
                            PlatformProblem.NOT_FOUND.with(
                                    "There is no space " + spaceId + ", or you may not see it."));
            case UNKNOWN -> ProblemResponses.of(ProposalProblem.membershipUnknown());
        };
    }
}
