package com.rechain.dao.platform.domain.proposalservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.rechain.dao.platform.http.internal.InternalSecretHeaders;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/** The internal route of proposal-service that lists a space's unfinished meetings and votes. */
@Path("/internal/v1/under-way")
@RegisterRestClient(configKey = "proposal-service")
@RegisterClientHeaders(InternalSecretHeaders.class)
public interface UnderWayApi {

    @GET
    UnderWay underWay(@QueryParam("spaceId") UUID spaceId);

    /**
     * Up to ten meetings with a notice and without finished minutes, and ten published votes
     * without an outcome.
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record UnderWay(List<UUID> meetingIds, List<UUID> proposalIds) {}
}
