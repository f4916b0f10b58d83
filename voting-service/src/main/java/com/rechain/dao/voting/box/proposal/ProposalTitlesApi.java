package com.rechain.dao.voting.box.proposal;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.rechain.dao.platform.http.internal.InternalSecretHeaders;
import com.rechain.dao.platform.runtime.failure.ServiceErrors;
import io.quarkus.rest.client.reactive.ClientExceptionMapper;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.Nullable;

/** The route of proposal-service with the titles and authors of published proposals. */
@Path("/internal/v1/proposals/titles")
@RegisterRestClient(configKey = "proposal-service")
@RegisterClientHeaders(InternalSecretHeaders.class)
public interface ProposalTitlesApi {

    /** The titles of up to 100 proposals; drafts and unknown ones are missing. */
    @GET
    Titles titles(@QueryParam("id") List<String> proposalIds);

    /**
     * Maps an error response to the exception of its status; the client's own mapper has one
     * exception for all.
     */
    @ClientExceptionMapper
    static RuntimeException refusal(Response response) {
        return ServiceErrors.exception(response);
    }

    /** Titles and authors by the ids of their proposals. An older release sends no authors. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Titles(Map<UUID, String> titles, @Nullable Map<UUID, UUID> authors) {}
}
