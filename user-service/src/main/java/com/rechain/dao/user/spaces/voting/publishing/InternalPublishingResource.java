package com.rechain.dao.user.spaces.voting.publishing;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.user.shared.web.NotFound;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;

/**
 * Serves an author's role and weight and the space's settings to proposal-service, before it
 * publishes a proposal.
 */
@Path("/internal/v1/spaces/{spaceId}/publishing")
@InternalOnly
@Consumes(MediaType.APPLICATION_JSON)
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalPublishingResource {
    private final PublishingService publishing;

    InternalPublishingResource(PublishingService publishing) {
        this.publishing = publishing;
    }

    @POST
    public Response facts(
            @PathParam("spaceId") UUID spaceId, @NotNull @Valid PublishingQuestion question) {
        return publishing
                .facts(spaceId, question)
                .map(facts -> Response.ok(facts).build())
                .orElseGet(() -> ProblemResponses.of(NotFound.space()));
    }
}
