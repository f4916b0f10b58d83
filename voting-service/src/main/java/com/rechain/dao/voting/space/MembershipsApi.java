package com.rechain.dao.voting.space;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.rechain.dao.platform.failure.ServiceErrors;
import com.rechain.dao.platform.internal.InternalSecretHeaders;
import io.quarkus.rest.client.reactive.ClientExceptionMapper;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.Nullable;

/** The internal API of user-service that lists the spaces of a person. */
@Path("/internal/v1/memberships")
@RegisterRestClient(configKey = "user-service")
@RegisterClientHeaders(InternalSecretHeaders.class)
public interface MembershipsApi {
    @GET
    List<JoinedSpace> memberships(@QueryParam("userId") UUID userId);

    /** Maps an error response to the exception of its status. */
    @ClientExceptionMapper
    static RuntimeException refusal(Response response) {
        return ServiceErrors.exception(response);
    }

    /**
     * A space of which the person is a member.
     *
     * @param invitationId a personal invitation that the person has accepted; the space is listed
     *     once for each
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record JoinedSpace(UUID spaceId, Instant joinedAt, @Nullable UUID invitationId) {}
}
