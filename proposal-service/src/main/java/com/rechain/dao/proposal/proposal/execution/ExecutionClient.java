package com.rechain.dao.proposal.proposal.execution;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.domain.userservice.SpacesApi;
import com.rechain.dao.proposal.proposal.execution.attempt.ActionResult;
import com.rechain.dao.proposal.proposal.execution.attempt.LeasedAction;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.ProcessingException;
import jakarta.ws.rs.WebApplicationException;
import java.util.UUID;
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

    /** Carries out a role or settings action. user-service applies each execution id only once. */
    ActionResult execute(LeasedAction leased) {
        UUID spaceId = leased.proposal().spaceId();
        SpacesApi.ExecutionOrder order =
                new SpacesApi.ExecutionOrder(
                        leased.proposalId(), leased.action().toJson(), leased.weightDecimals());
        try {
            return new ActionResult.Done(
                    users.execute(spaceId, leased.executionId(), order).result());
        } catch (WebApplicationException e) {
            int status = e.getResponse().getStatus();
            String detail = "user-service responded with " + status + reason(e);
            return status >= CLIENT_ERRORS && status < SERVER_ERRORS
                    ? new ActionResult.Refused(detail)
                    : new ActionResult.Unsure(detail);
        } catch (ProcessingException e) {
            return new ActionResult.Unsure("user-service did not respond");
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
