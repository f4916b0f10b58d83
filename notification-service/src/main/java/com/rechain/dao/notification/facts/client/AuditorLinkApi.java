package com.rechain.dao.notification.facts.client;

import com.rechain.dao.platform.http.internal.InternalSecretHeaders;
import com.rechain.dao.platform.runtime.failure.ServiceErrors;
import io.quarkus.rest.client.reactive.ClientExceptionMapper;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/** The route of voting-service that checks an auditor's link. */
@Path("/internal/v1/meetings/{meetingId}/auditor-link")
@RegisterRestClient(configKey = "voting-service")
@RegisterClientHeaders(InternalSecretHeaders.class)
public interface AuditorLinkApi {
    /** Succeeds if the link with this secret covers the meeting; otherwise fails with 404. */
    @GET
    void require(
            @PathParam("meetingId") UUID meetingId, @HeaderParam("Auditor-Link") String secret);

    /** Maps an error response to the exception of its status. */
    @ClientExceptionMapper
    static RuntimeException refusal(Response response) {
        return ServiceErrors.exception(response);
    }
}
