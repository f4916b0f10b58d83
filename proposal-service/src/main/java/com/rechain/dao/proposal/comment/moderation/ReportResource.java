package com.rechain.dao.proposal.comment.moderation;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.proposal.proposal.api.PageParameters;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP route to the reports that wait for the moderators of a space. */
@Path("/api/v1/proposals/reports")
@Tag(name = "comments")
@Authenticated
@RunOnVirtualThread
public class ReportResource {
    private final CommentReports reports;
    private final ModeratorCheck moderators;
    private final CurrentCaller caller;

    ReportResource(CommentReports reports, ModeratorCheck moderators, CurrentCaller caller) {
        this.reports = reports;
        this.moderators = moderators;
        this.caller = caller;
    }

    /** A page of reports, for the OpenAPI document only. */
    @Schema(name = "CommentReportPage")
    record ReportPage(List<ReportView> items, @Nullable String nextCursor) {}

    @GET
    @Operation(
            operationId = "commentReports",
            summary = "Lists the reported comments of a space, the oldest report first",
            description =
                    "For moderators. A report is settled, and leaves the list, when the comment is hidden or its reports are dismissed.")
    @APIResponseSchema(value = ReportPage.class, responseDescription = "One page")
    @Problems("forbidden: not a moderator of the space")
    @Problems("not-found: no such space")
    @Problems("membership-unknown")
    public Response open(
            @QueryParam("spaceId") @Nullable UUID spaceId,
            @QueryParam("limit") @Nullable String limit,
            @QueryParam("cursor") @Nullable String cursor) {
        int size = PageParameters.limit(limit);
        return moderators.whenModerator(
                spaceId,
                caller.require().userId(),
                _ ->
                        Response.ok(
                                        reports.unsettled(
                                                Objects.requireNonNull(spaceId), size, cursor))
                                .build());
    }
}
