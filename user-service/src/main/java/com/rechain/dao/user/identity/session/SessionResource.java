package com.rechain.dao.user.identity.session;

import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Lists and ends the caller's sessions over HTTP. */
@Path("/api/v1/auth/sessions")
@Tag(name = "auth")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class SessionResource {
    private final SessionService sessions;
    private final CurrentCaller caller;

    SessionResource(SessionService sessions, CurrentCaller caller) {
        this.sessions = sessions;
        this.caller = caller;
    }

    @GET
    @Operation(operationId = "listSessions", summary = "My open sessions, newest first")
    @APIResponse(responseCode = "200", description = "One page")
    public Page<SessionView> list(
            @QueryParam("limit") @Nullable Integer limit,
            @QueryParam("cursor") @Nullable String cursor) {
        Caller me = caller.require();
        return sessions.list(me.userId(), me.sessionId(), PageLimit.of(limit), cursor);
    }

    @DELETE
    @Path("/{id}")
    @Operation(operationId = "endSession", summary = "End one of my sessions")
    @APIResponse(responseCode = "204", description = "Ended")
    @Problems("not-found: no open session of mine")
    public Response end(@PathParam("id") UUID id) {
        return sessions.end(caller.require().userId(), id, EndReason.REVOKED_BY_HOLDER)
                ? Response.noContent().build()
                : ProblemResponses.of(
                        PlatformProblem.NOT_FOUND.with("You have no open session with this id."));
    }

    @DELETE
    @Operation(operationId = "endOtherSessions", summary = "End all my sessions but this one")
    @APIResponse(responseCode = "204", description = "Ended")
    public Response endOthers() {
        Caller me = caller.require();
        sessions.endAll(me.userId(), me.sessionId(), EndReason.REVOKED_BY_HOLDER);
        return Response.noContent().build();
    }
}
