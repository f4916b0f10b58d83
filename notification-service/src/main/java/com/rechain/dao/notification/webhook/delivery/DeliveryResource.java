package com.rechain.dao.notification.webhook.delivery;

import com.rechain.dao.notification.webhook.WebhookAccess;
import com.rechain.dao.notification.webhook.Webhooks;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes for the deliveries of a webhook, for the admins and owners of its space. */
@Path("/api/v1/spaces/{spaceId}/webhooks/{webhookId}/deliveries")
@Tag(name = "webhooks")
@Authenticated
@RunOnVirtualThread
@Problems({"forbidden", "not-found", "membership-unknown"})
public class DeliveryResource {
    private final WebhookDeliveries deliveries;
    private final Webhooks webhooks;
    private final WebhookAccess access;
    private final CurrentCaller caller;

    DeliveryResource(
            WebhookDeliveries deliveries,
            Webhooks webhooks,
            WebhookAccess access,
            CurrentCaller caller) {
        this.deliveries = deliveries;
        this.webhooks = webhooks;
        this.access = access;
        this.caller = caller;
    }

    @GET
    @Operation(
            operationId = "listWebhookDeliveries",
            summary = "Lists what was sent to a webhook, the newest first, with every attempt",
            description = "Deliveries are kept for 30 days.")
    @APIResponseSchema(value = DeliveryPage.class, responseDescription = "One page")
    public Response list(
            @PathParam("spaceId") UUID spaceId,
            @PathParam("webhookId") UUID webhookId,
            @QueryParam("limit")
                    @Parameter(
                            schema =
                                    @Schema(
                                            type = SchemaType.INTEGER,
                                            minimum = "1",
                                            maximum = "100",
                                            defaultValue = "20"))
                    @Nullable Integer limit,
            @QueryParam("cursor") @Nullable String cursor) {
        String after = cursor == null || cursor.isEmpty() ? null : cursor;
        return refusal(spaceId, webhookId)
                .orElseGet(() ->
                        Ok.privateNoStore(deliveries.page(webhookId, PageLimit.of(limit), after)));
    }

    @POST
    @Path("/{deliveryId}/send")
    @Operation(
            operationId = "sendWebhookAgain",
            summary = "Sends a delivery again",
            description =
                    "With the same body and the same Dao-Delivery. Then it is tried as a new one is.")
    @APIResponse(responseCode = "202", description = "It will be sent at once")
    public Response sendAgain(
            @PathParam("spaceId") UUID spaceId,
            @PathParam("webhookId") UUID webhookId,
            @PathParam("deliveryId") UUID deliveryId) {
        return refusal(spaceId, webhookId)
                .orElseGet(() ->
                        deliveries.sendAgain(webhookId, deliveryId)
                                ? Response.accepted().build()
                                : notFound("The webhook has no delivery " + deliveryId + "."));
    }

    private Optional<Response> refusal(UUID spaceId, UUID webhookId) {
        return access.refusal(spaceId, caller.require().userId())
                .map(ProblemResponses::of)
                .or(() ->
                        webhooks.find(spaceId, webhookId).isPresent()
                                ? Optional.empty()
                                : Optional.of(
                                        notFound("The space has no webhook " + webhookId + ".")));
    }

    private static Response notFound(String detail) {
        return ProblemResponses.of(PlatformProblem.NOT_FOUND.with(detail));
    }
}
