package com.rechain.dao.proposal.space.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.domain.userservice.SpacesApi;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.ProcessingException;
import jakarta.ws.rs.WebApplicationException;
import java.util.UUID;
import java.util.function.Supplier;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/**
 * Asks user-service to carry out actions. It has no retries, unlike {@link UserServiceClient}: the
 * scheduler retries under the same id and stores every attempt.
 */
@ApplicationScoped
public class ExecutionClient {
    private static final int CLIENT_ERRORS = 400;
    private static final int SERVER_ERRORS = 500;

    private final SpacesApi users;

    ExecutionClient(@RestClient SpacesApi users) {
        this.users = users;
    }

    /**
     * Carries out {@code action} of the proposal {@code proposalId}. user-service carries out the
     * same {@code executionId} only once.
     */
    public ExecutionReply execute(
            UUID spaceId, UUID executionId, UUID proposalId, JsonNode action, int weightDecimals) {
        SpacesApi.ExecutionOrder order =
                new SpacesApi.ExecutionOrder(proposalId, action, weightDecimals);
        return send(() -> users.execute(spaceId, executionId, order).result());
    }

    private static ExecutionReply send(Supplier<String> call) {
        try {
            return new ExecutionReply.Done(call.get());
        } catch (WebApplicationException e) {
            int status = e.getResponse().getStatus();
            String detail = "user-service responded with " + status + reason(e);
            return status >= CLIENT_ERRORS && status < SERVER_ERRORS
                    ? new ExecutionReply.Refused(detail)
                    : new ExecutionReply.Unknown(detail);
        } catch (ProcessingException e) {
            return new ExecutionReply.Unknown("user-service did not respond");
        }
    }

    private static String reason(WebApplicationException e) {
        try {
            JsonNode problem = e.getResponse().readEntity(JsonNode.class);
            return problem == null || !problem.has("code")
                    ? ""
                    : ": " + problem.path("code").asText() + ". " + problem.path("detail").asText();
        } catch (RuntimeException _) {
            // Without a readable body, the status has to be enough.
            return "";
        }
    }
}
