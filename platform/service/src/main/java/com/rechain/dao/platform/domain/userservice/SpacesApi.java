package com.rechain.dao.platform.domain.userservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.domain.fileuse.FileUseRequest;
import com.rechain.dao.platform.domain.fileuse.FileUseView;
import com.rechain.dao.platform.domain.space.PublishingFacts;
import com.rechain.dao.platform.domain.space.SpaceLookup;
import com.rechain.dao.platform.http.internal.InternalSecretHeaders;
import com.rechain.dao.platform.runtime.failure.ServiceErrors;
import io.quarkus.rest.client.reactive.ClientExceptionMapper;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.Nullable;

/** The routes of user-service about one space, and about the rights of one user. */
@Path("/internal")
@RegisterRestClient(configKey = "user-service")
@RegisterClientHeaders(InternalSecretHeaders.class)
public interface SpacesApi {
    /** The space, or 404. */
    @GET
    @Path("/v1/spaces/{spaceId}")
    SpaceLookup.Known space(@PathParam("spaceId") UUID spaceId);

    /** The active member, or 404. */
    @GET
    @Path("/v1/spaces/{spaceId}/members/{userId}")
    MemberResponse member(@PathParam("spaceId") UUID spaceId, @PathParam("userId") UUID userId);

    /** The operator of the platform, or 404. */
    @GET
    @Path("/v1/operators/{userId}")
    OperatorResponse operator(@PathParam("userId") UUID userId);

    /** The facts that decide whether a user may publish a proposal in the space. */
    @POST
    @Path("/v1/spaces/{spaceId}/publishing")
    @Consumes(MediaType.APPLICATION_JSON)
    PublishingFacts publishing(@PathParam("spaceId") UUID spaceId, PublishingQuestion question);

    /**
     * Carries out one action of a proposal. Repeated calls carry it out only once and get the same
     * 200. A 4xx means that every retry would be refused too.
     */
    @PUT
    @Path("/v1/spaces/{spaceId}/executions/{executionId}")
    @Consumes(MediaType.APPLICATION_JSON)
    ExecutionResponse execute(
            @PathParam("spaceId") UUID spaceId,
            @PathParam("executionId") UUID executionId,
            ExecutionOrder order);

    /** Filters the files to the pictures of spaces or people. */
    @POST
    @Path("/file-references")
    @Consumes(MediaType.APPLICATION_JSON)
    FileUseView usedFiles(FileUseRequest request);

    @ClientExceptionMapper
    static RuntimeException refusal(Response response) {
        return ServiceErrors.exception(response);
    }

    /** An active member. Earlier versions send no {@code joinedAt}. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record MemberResponse(UUID userId, String role, @Nullable Instant joinedAt) {}

    /** An operator of the platform. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record OperatorResponse(UUID userId) {}

    /**
     * The question whether {@code userId} may publish a proposal.
     *
     * @param before the weight immediately before this instant counts
     * @param changes the changes of settings that the proposal contains
     */
    record PublishingQuestion(
            UUID userId,
            Instant before,
            List<ObjectNode> changes,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean secret) {}

    /** An action to carry out, and the proposal that decided it. */
    record ExecutionOrder(
            UUID proposalId,
            JsonNode action,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) int weightDecimals) {}

    /** The effect of an action, as a short text for people. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record ExecutionResponse(String result) {}
}
