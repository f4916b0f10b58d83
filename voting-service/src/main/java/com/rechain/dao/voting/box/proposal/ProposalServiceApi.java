package com.rechain.dao.voting.box.proposal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.http.internal.InternalSecretHeaders;
import com.rechain.dao.platform.runtime.failure.ServiceErrors;
import io.quarkus.rest.client.reactive.ClientExceptionMapper;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/** The internal API of proposal-service, as far as this service uses it. */
@Path("/internal/v1/proposals/{proposalId}")
@RegisterRestClient(configKey = "proposal-service")
@RegisterClientHeaders(InternalSecretHeaders.class)
public interface ProposalServiceApi {

    /**
     * The content of the proposal's proposal.published.v1; 404 for a draft, and once the vote is
     * decided.
     */
    @GET
    @Path("/publication")
    ProposalPublished publication(@PathParam("proposalId") UUID proposalId);

    /** The title, body, choices and rules of a published proposal, as people read them now. */
    @GET
    @Path("/publication/wording")
    ObjectNode wording(@PathParam("proposalId") UUID proposalId);

    /**
     * Maps an error response to the exception of its status; the client's own mapper has one
     * exception for all.
     */
    @ClientExceptionMapper
    static RuntimeException refusal(Response response) {
        return ServiceErrors.exception(response);
    }
}
