package com.rechain.dao.user.spaces.governance.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.shared.web.NotFound;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;

/**
 * Serves the current settings of a space to other services, and validates proposed changes. During
 * an upgrade, instances of the previous proposal-service release read settings here.
 */
@Path("/internal/v1/spaces/{spaceId}/settings")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalSettingsResource {
    private final SettingsService settings;

    InternalSettingsResource(SettingsService settings) {
        this.settings = settings;
    }

    @GET
    public Response settings(@PathParam("spaceId") UUID spaceId) {
        return settings.find(spaceId)
                .map(found -> Response.ok(found).build())
                .orElseGet(() -> ProblemResponses.of(NotFound.space()));
    }

    /** Checks whether the changes that a proposal wants would be valid now. */
    @POST
    @Path("/preview")
    @Consumes(MediaType.APPLICATION_JSON)
    public Response preview(@PathParam("spaceId") UUID spaceId, @NotNull JsonNode changes) {
        if (!(changes instanceof ObjectNode object)) {
            return ProblemResponses.of(
                    PlatformProblem.MALFORMED_REQUEST.with("The changes must be a JSON object."));
        }
        return switch (settings.preview(spaceId, object)) {
            case SettingsOutcome.Set _ -> Response.noContent().build();
            case SettingsOutcome.Invalid(String why) ->
                    ProblemResponses.of(PlatformProblem.MALFORMED_REQUEST.with(why));
            case SettingsOutcome.Refused(var problem) -> ProblemResponses.of(problem);
            case SettingsOutcome.Stale _,
                    SettingsOutcome.NotAllowed _,
                    SettingsOutcome.OnlyByProposal _,
                    SettingsOutcome.UnknownSpace _ ->
                    ProblemResponses.of(NotFound.space());
        };
    }
}
