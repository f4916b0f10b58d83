package com.rechain.dao.proposal.proposal.execution.webhook;

import com.rechain.dao.platform.background.webhook.WebhookKeys;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.proposal.proposal.api.RequiredSpace;
import com.rechain.dao.proposal.space.permission.SpacePermissions;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.CacheControl;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP route to the key that the webhooks of a space are signed with, for its admins. */
@Path("/api/v1/proposals/webhook-key")
@Tag(name = "proposals")
@Authenticated
@RunOnVirtualThread
public class WebhookKeyResource {
    private final WebhookKeys keys;
    private final SpacePermissions permissions;
    private final CurrentCaller caller;

    WebhookKeyResource(WebhookKeys keys, SpacePermissions permissions, CurrentCaller caller) {
        this.keys = keys;
        this.permissions = permissions;
        this.caller = caller;
    }

    @GET
    @Operation(
            operationId = "webhookKey",
            summary = "Shows the key that the webhooks of a space are signed with",
            description =
                    "For admins and owners of the space. Dao-Signature is v1= and the HMAC-SHA256, in hex, over Dao-Delivery, a dot,"
                            + " Dao-Timestamp, a dot and the body.")
    @APIResponseSchema(value = WebhookKeyView.class, responseDescription = "The key")
    @Problems("forbidden")
    @Problems("not-found: no such space, or webhooks are turned off")
    @Problems("membership-unknown")
    public Response key(@QueryParam("spaceId") @Nullable UUID spaceId) {
        if (spaceId == null) {
            return RequiredSpace.missing();
        }
        return permissions
                .admit(spaceId, caller.require().userId(), SpaceRole.ADMIN)
                .whenAdmitted(_ ->
                        keys.of(spaceId)
                                .map(key -> uncachedResponse(new WebhookKeyView(spaceId, key)))
                                .orElseGet(() ->
                                        ProblemResponses.of(
                                                PlatformProblem.NOT_FOUND.with(
                                                        "Webhooks are turned off on this platform."))));
    }

    private static Response uncachedResponse(WebhookKeyView key) {
        CacheControl noStore = new CacheControl();
        noStore.setNoStore(true);
        return Response.ok(key).cacheControl(noStore).build();
    }
}
