package com.rechain.dao.voting.counting.tally;

import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.voting.box.access.BoxAccess;
import com.rechain.dao.voting.box.access.CacheableResponses;
import com.rechain.dao.voting.box.access.HiddenTallyCheck;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Shows the running tally of a vote over HTTP. */
@Path("/api/v1/proposals/{id}/tally")
@Tag(name = "votes")
@RunOnVirtualThread
public class TallyResource {
    private final BoxAccess access;
    private final HiddenTallyCheck hiddenTallyCheck;
    private final TallyService tallies;
    private final CacheableResponses responses;

    TallyResource(
            BoxAccess access,
            HiddenTallyCheck hiddenTallyCheck,
            TallyService tallies,
            CacheableResponses responses) {
        this.access = access;
        this.hiddenTallyCheck = hiddenTallyCheck;
        this.tallies = tallies;
        this.responses = responses;
    }

    @GET
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "tally",
            summary = "How the vote stands",
            description =
                    "Exact numbers; the ETag changes with them. The certified result follows after the close. A canceled vote has no result:"
                            + " its tally stays as it was, and is shown even if the rules hid it.")
    @APIResponseSchema(value = TallyView.class, responseDescription = "The tally")
    @APIResponse(responseCode = "304", description = "Unchanged: If-None-Match has its ETag")
    @Problems("not-found: no such proposal, or you may not see it")
    @Problems("result-sealed: hidden until voting closes")
    public Response tally(
            @PathParam("id") UUID proposalId,
            @HeaderParam(HttpHeaders.IF_NONE_MATCH) @Nullable String known) {
        return access.ifVisible(
                proposalId,
                box ->
                        hiddenTallyCheck
                                .refusal(box, "tally")
                                .map(ProblemResponses::of)
                                .orElseGet(
                                        () -> responses.respond(box, tallies.tally(box), known)));
    }
}
