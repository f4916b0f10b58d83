package com.rechain.dao.user.spaces.personal.ownspace;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.paging.PageLimit;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Lists the caller's spaces over HTTP. */
@Path("/api/v1/users/me/spaces")
@Tag(name = "users")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class OwnSpacesResource {
    private final OwnSpacesReads reads;
    private final CurrentCaller caller;

    OwnSpacesResource(OwnSpacesReads reads, CurrentCaller caller) {
        this.reads = reads;
        this.caller = caller;
    }

    /** The form of a page of spaces, for the OpenAPI document. */
    @Schema(name = "PageOwnSpaceView")
    record OwnSpacePage(List<OwnSpaceView> items, @Nullable String nextCursor) {}

    @GET
    @Operation(
            operationId = "listMySpaces",
            summary = "My spaces, newest first",
            description =
                    "With my role and weight in each. Without a limit, a page has 100 spaces, so that most people need"
                            + " one call.")
    @APIResponseSchema(value = OwnSpacePage.class, responseDescription = "One page")
    public Response list(
            @QueryParam("limit") @Nullable Integer limit,
            @QueryParam("cursor") @Nullable String cursor) {
        int size = limit == null ? PageLimit.MAXIMUM : PageLimit.of(limit);
        return Ok.forTheCaller(reads.list(caller.require().userId(), size, cursor));
    }
}
