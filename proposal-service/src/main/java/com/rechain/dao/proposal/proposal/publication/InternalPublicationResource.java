package com.rechain.dao.proposal.proposal.publication;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.UUID;

/** Serves a published proposal to voting-service, which may need it before its event arrives. */
@Path("/internal/v1/proposals/{id}/publication")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalPublicationResource {
    private final PublicationService publications;

    InternalPublicationResource(PublicationService publications) {
        this.publications = publications;
    }

    @GET
    public Response publication(@PathParam("id") UUID id) {
        return okOrNotFound(
                publications.find(id), "There is no published, undecided proposal with this id.");
    }

    /** Returns the published wording, for the archive of a vote. */
    @GET
    @Path("/wording")
    public Response wording(@PathParam("id") UUID id) {
        return okOrNotFound(
                publications.wording(id), "There is no published proposal with this id.");
    }

    private static Response okOrNotFound(Optional<?> found, String detail) {
        return found.map(body -> Response.ok(body).build())
                .orElseGet(() -> ProblemResponses.of(PlatformProblem.NOT_FOUND.with(detail)));
    }
}
