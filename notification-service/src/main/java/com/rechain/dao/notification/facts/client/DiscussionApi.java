package com.rechain.dao.notification.facts.client;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.rechain.dao.platform.domain.userservice.AccountInSpace;
import com.rechain.dao.platform.domain.userservice.IdsRequest;
import com.rechain.dao.platform.http.internal.InternalSecretHeaders;
import com.rechain.dao.platform.runtime.failure.ServiceErrors;
import io.quarkus.rest.client.reactive.ClientExceptionMapper;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/** The internal routes of proposal-service that tell the state of comments and mutes. */
@Path("/internal/v1/discussions")
@Consumes(MediaType.APPLICATION_JSON)
@RegisterRestClient(configKey = "proposal-service")
@RegisterClientHeaders(InternalSecretHeaders.class)
public interface DiscussionApi {
    /** Those of the comments that exist. */
    @POST
    @Path("/comments")
    List<CommentState> comments(IdsRequest request);

    /** Where these accounts are muted. */
    @POST
    @Path("/mutes")
    List<AccountInSpace> mutes(IdsRequest request);

    /** Maps an error response to the exception of its status. */
    @ClientExceptionMapper
    static RuntimeException refusal(Response response) {
        return ServiceErrors.exception(response);
    }

    /**
     * A comment as it is now.
     *
     * @param reported whether a report of it waits for a moderator
     * @param mentions the handles that its present text mentions
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record CommentState(
            UUID id, boolean takenDown, boolean hidden, boolean reported, List<String> mentions) {
        public boolean isReadable() {
            return !takenDown && !hidden;
        }
    }
}
