package com.rechain.dao.user.invitation.table;

import com.rechain.dao.platform.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.idempotency.IdempotencyKeys;
import com.rechain.dao.platform.idempotency.IdempotentRequest;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.directory.line.DeclaredCharset;
import com.rechain.dao.user.invitation.table.GuestListOutcome.Invited;
import com.rechain.dao.user.invitation.table.GuestListOutcome.NotAllowed;
import com.rechain.dao.user.invitation.table.GuestListOutcome.Refused;
import com.rechain.dao.user.invitation.table.GuestListOutcome.UnknownSpace;
import com.rechain.dao.user.space.lookup.SpaceKey;
import com.rechain.dao.user.web.NotFound;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Invites many people over HTTP, from a table. */
@Path("/api/v1/spaces/{idOrSlug}/invitation-lists")
@Tag(name = "invitations")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class GuestListResource {
    private static final String CSV = "text/csv";

    // Browsers send this for a CSV file if Excel is installed.
    private static final String EXCEL = "application/vnd.ms-excel";
    private static final String TABS = "text/tab-separated-values";

    // Accepted only to answer how to save it as CSV.
    private static final String WORKBOOK =
            "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    private final GuestListService invitations;
    private final IdempotencyKeys keys;
    private final CurrentCaller caller;

    GuestListResource(GuestListService invitations, IdempotencyKeys keys, CurrentCaller caller) {
        this.invitations = invitations;
        this.keys = keys;
        this.caller = caller;
    }

    @POST
    @Consumes({CSV, EXCEL, TABS, WORKBOOK, MediaType.TEXT_PLAIN})
    @Operation(
            summary = "Invite many people at once",
            description =
                    "For owners, and for admins if they may give each of the roles. Takes up to 5,000 lines. If one line"
                            + " is not valid, no invitation is sent. The first line names the columns: one of userId,"
                            + " handle and email, and optionally role, weight and message. With email, it can also"
                            + " have name and language (a BCP 47 tag). Other columns are named in the"
                            + " response and otherwise ignored."
                            + " The table can have commas, semicolons or tabs, and be in UTF-8, UTF-16 or"
                            + " Windows-1252, as spreadsheets save it. A list that is sent again invites only those"
                            + " who are new in it.")
    @RequestBody(
            required = true,
            content =
                    @Content(
                            mediaType = CSV,
                            schema = @Schema(implementation = String.class),
                            example =
                                    "email,role,weight\nada@example.org,AUTHOR,1\ncharles@example.org,,\n"))
    @APIResponse(
            responseCode = "200",
            content = @Content(schema = @Schema(implementation = GuestListView.class)))
    @APIResponse(responseCode = "400", description = "malformed-request: each error names its line")
    @APIResponse(responseCode = "401", description = "unauthenticated")
    @APIResponse(responseCode = "403", description = "forbidden: only owners and admins may")
    @APIResponse(responseCode = "404", description = "not-found: no space that I may see")
    @APIResponse(responseCode = "409", description = "space-closed, space-limit-reached")
    @APIResponse(
            responseCode = "413",
            description = "payload-too-large: more lines than a table may have")
    @APIResponse(responseCode = "422", description = "idempotency-key-reused")
    @APIResponse(responseCode = "429", description = "too-many-requests: too many mails today")
    public Response invite(
            @PathParam("idOrSlug") String idOrSlug,
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key,
            @Context HttpHeaders headers,
            InputStream body)
            throws IOException {
        GuestList list = GuestTable.read(body, DeclaredCharset.of(headers.getMediaType()));
        UUID editor = caller.require().userId();
        IdempotentRequest once =
                IdempotentRequest.of(
                        editor,
                        editor,
                        key,
                        "POST /spaces/" + idOrSlug + "/invitation-lists",
                        list.lines());
        return keys.once(
                once, () -> respond(invitations.invite(SpaceKey.parse(idOrSlug), editor, list)));
    }

    private static Response respond(GuestListOutcome outcome) {
        return switch (outcome) {
            case Invited(GuestListView summary) -> Response.ok(summary).build();
            case Refused(Problem problem) -> ProblemResponses.of(problem);
            case NotAllowed() ->
                    ProblemResponses.of(
                            PlatformProblem.FORBIDDEN.with(
                                    "Only owners and admins may invite people."));
            case UnknownSpace() -> ProblemResponses.of(NotFound.space());
        };
    }
}
