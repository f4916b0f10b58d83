package com.rechain.dao.voting.counting.archive.auditor;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.openapi.Problems;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes that an auditor reads with a link, and without an account. */
@Path("/api/v1/auditor-link")
@Tag(name = "votes")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("not-found: the link has ended, or does not cover this")
@Problems("unavailable")
public class AuditResource {
    private static final String OLD_LINK = "forbidden: the link was made before links showed names";

    private final AuditAccess access;
    private final AuditContents contents;
    private final VoterNames names;
    private final VoteMinutes minutes;
    private final AuditDataClient people;

    AuditResource(
            AuditAccess access,
            AuditContents contents,
            VoterNames names,
            VoteMinutes minutes,
            AuditDataClient people) {
        this.access = access;
        this.contents = contents;
        this.names = names;
        this.minutes = minutes;
        this.people = people;
    }

    /** A page of names, for the OpenAPI document only. */
    @Schema(name = "AuditedNamePage")
    record NamePage(List<AuditedName> items, @Nullable String nextCursor) {}

    /** A page of changes, for the OpenAPI document only. */
    @Schema(name = "AuditedWeightChangePage")
    record ChangePage(List<WeightChangeView> items, @Nullable String nextCursor) {}

    @GET
    @Operation(
            operationId = "getAudit",
            summary = "The space, the votes and the meetings that an auditor's link covers",
            description = "The archive of each vote takes the same header.")
    @APIResponseSchema(value = AuditView.class, responseDescription = "The contents of the link")
    public Response read(
            @HeaderParam(AuditAccess.HEADER)
                    @Parameter(description = AuditAccess.SECRET_DESCRIPTION)
                    @Nullable String secret) {
        AuditorLinks.Link link = access.link(secret);
        return Ok.privateNoStore(contents.list(link.scope(), link.expiresAt()));
    }

    @GET
    @Path("/votes/{id}/names")
    @Operation(
            operationId = "listAuditedNames",
            summary = "The names of the people in the archive of a vote",
            description =
                    "Voters, invitees and excluded members, by their ids in the archive, up to 2,000 a page. Closed accounts, holders of tokens and invitations without a name are left out. Names are not in the public log.")
    @APIResponseSchema(value = NamePage.class, responseDescription = "One page")
    @Problems(OLD_LINK)
    public Response names(
            @HeaderParam(AuditAccess.HEADER)
                    @Parameter(description = AuditAccess.SECRET_DESCRIPTION)
                    @Nullable String secret,
            @PathParam("id") UUID proposalId,
            @QueryParam("cursor") @Nullable String cursor) {
        return Ok.privateNoStore(names.page(access.requireClosedVote(secret, proposalId), cursor));
    }

    @GET
    @Path("/votes/{id}/minutes")
    @Operation(
            operationId = "getAuditedVoteMinutes",
            summary = "The facts for the minutes of a vote")
    @APIResponseSchema(value = VoteMinutes.View.class, responseDescription = "The facts")
    @Problems(OLD_LINK)
    public Response minutes(
            @HeaderParam(AuditAccess.HEADER)
                    @Parameter(description = AuditAccess.SECRET_DESCRIPTION)
                    @Nullable String secret,
            @PathParam("id") UUID proposalId) {
        return Ok.privateNoStore(minutes.collect(access.requireClosedVote(secret, proposalId)));
    }

    @GET
    @Path("/weight-changes")
    @Operation(
            operationId = "listAuditedWeightChanges",
            summary = "Who changed which weight in the period of an auditor's link, newest first",
            description = "Up to 1,000 a page.")
    @APIResponseSchema(value = ChangePage.class, responseDescription = "One page")
    @Problems(OLD_LINK)
    public Response weightChanges(
            @HeaderParam(AuditAccess.HEADER)
                    @Parameter(description = AuditAccess.SECRET_DESCRIPTION)
                    @Nullable String secret,
            @QueryParam("cursor") @Nullable String cursor) {
        AuditScope scope = access.requireNameAccess(secret);
        if (cursor != null) {
            // Validate the cursor here, so that a bad one is not reported as a user-service
            // failure.
            Cursor after = Cursor.decode(cursor, 2);
            after.instant(0);
            after.uuid(1);
        }
        return Ok.privateNoStore(
                people.weightChanges(scope.spaceId(), contents.periodOfChanges(scope), cursor));
    }
}
