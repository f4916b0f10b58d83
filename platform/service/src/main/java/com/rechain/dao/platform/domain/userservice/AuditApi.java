package com.rechain.dao.platform.domain.userservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.http.internal.InternalSecretHeaders;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.runtime.failure.ServiceErrors;
import io.quarkus.rest.client.reactive.ClientExceptionMapper;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.Nullable;

/** The routes of user-service whose data an auditor may read. None returns a mail address. */
@Path("/internal/v1/spaces/{spaceId}")
@RegisterRestClient(configKey = "user-service")
@RegisterClientHeaders(InternalSecretHeaders.class)
public interface AuditApi {
    /** The names of up to 1,000 accounts or invitations. Ids without a name are left out. */
    @POST
    @Path("/names")
    @Consumes(MediaType.APPLICATION_JSON)
    List<Name> names(@PathParam("spaceId") UUID spaceId, IdsRequest request);

    @GET
    @Path("/settings")
    JsonNode settings(@PathParam("spaceId") UUID spaceId);

    /** Up to 1,000 changes of weights, the newest first. */
    @GET
    @Path("/weight-changes")
    Page<Change> weightChanges(
            @PathParam("spaceId") UUID spaceId,
            @QueryParam("from") String from,
            @QueryParam("until") String until,
            @QueryParam("cursor") @Nullable String cursor);

    @GET
    @Path("/meetings/{meetingId}/letter-codes")
    ObjectNode letterCodes(
            @PathParam("spaceId") UUID spaceId, @PathParam("meetingId") UUID meetingId);

    @ClientExceptionMapper
    static RuntimeException refusal(Response response) {
        return ServiceErrors.exception(response);
    }

    /** The name of an account or an invitation. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Name(UUID id, String name) {}

    /** A change of a member's weight. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Change(
            UUID id,
            Instant changedAt,
            UUID userId,
            @Nullable UUID changedBy,
            @Nullable String before,
            String after,
            int weightDecimals,
            @Nullable String weightUnit) {}
}
