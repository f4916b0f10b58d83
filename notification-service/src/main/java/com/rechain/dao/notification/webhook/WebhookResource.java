package com.rechain.dao.notification.webhook;

import com.rechain.dao.notification.NotificationProblem;
import com.rechain.dao.platform.cache.response.EntityTag;
import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.platform.http.Created;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.storage.idempotency.IdempotencyKeys;
import com.rechain.dao.platform.storage.idempotency.IdempotentRequest;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes for the webhooks of a space. Only its admins and owners may use them. */
@Path("/api/v1/spaces/{spaceId}/webhooks")
@Tag(name = "webhooks")
@Authenticated
@RunOnVirtualThread
@Problems({"forbidden", "not-found", "membership-unknown"})
public class WebhookResource {
    private final Webhooks webhooks;
    private final WebhookAccess access;
    private final IdempotencyKeys idempotency;
    private final CurrentCaller caller;

    WebhookResource(
            Webhooks webhooks,
            WebhookAccess access,
            IdempotencyKeys idempotency,
            CurrentCaller caller) {
        this.webhooks = webhooks;
        this.access = access;
        this.idempotency = idempotency;
        this.caller = caller;
    }

    @GET
    @Operation(operationId = "listWebhooks", summary = "Lists the webhooks of a space")
    @APIResponseSchema(value = WebhookList.class, responseDescription = "All webhooks")
    public Response list(@PathParam("spaceId") UUID spaceId) {
        return refusal(spaceId)
                .orElseGet(() -> Ok.privateNoStore(new WebhookList(webhooks.listOfSpace(spaceId))));
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "addWebhook",
            summary = "Adds a webhook to a space",
            description =
                    "Each chosen event is sent as a signed POST. The key is the one of the space's proposals: GET"
                            + " /api/v1/proposals/webhook-key.")
    @APIResponseSchema(
            value = WebhookView.class,
            responseCode = "201",
            responseDescription = "The webhook")
    @Problems({"webhooks-off", "too-many-webhooks", "idempotency-key-reused"})
    public Response add(
            @PathParam("spaceId") UUID spaceId,
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key,
            @NotNull @Valid SpaceWebhookRequest request) {
        UUID userId = caller.require().userId();
        return refusal(spaceId)
                .orElseGet(() ->
                        idempotency.once(
                                IdempotentRequest.of(
                                        spaceId, userId, key, "POST webhooks", request),
                                () -> created(webhooks.add(spaceId, userId, request))));
    }

    @GET
    @Path("/{webhookId}")
    @Operation(
            operationId = "webhook",
            summary = "Shows a webhook",
            description = "The ETag names the version.")
    @APIResponseSchema(value = WebhookView.class, responseDescription = "The webhook")
    public Response webhook(
            @PathParam("spaceId") UUID spaceId, @PathParam("webhookId") UUID webhookId) {
        return refusal(spaceId)
                .orElseGet(() ->
                        webhooks.find(spaceId, webhookId)
                                .map(WebhookResource::ok)
                                .orElseGet(() -> notFound(webhookId)));
    }

    @PUT
    @Path("/{webhookId}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(operationId = "setWebhook", summary = "Changes a webhook")
    @APIResponseSchema(value = WebhookView.class, responseDescription = "The webhook as it is now")
    @Problems("precondition-failed: it has changed since it was read")
    @Problems("precondition-required: send If-Match")
    public Response set(
            @PathParam("spaceId") UUID spaceId,
            @PathParam("webhookId") UUID webhookId,
            @HeaderParam(HttpHeaders.IF_MATCH) @Nullable String ifMatch,
            @NotNull @Valid SpaceWebhookRequest request) {
        Optional<Response> refusal = refusal(spaceId);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        return ifMatch == null || ifMatch.isBlank()
                ? ProblemResponses.of(EntityTag.missing())
                : changed(webhooks.change(spaceId, webhookId, ifMatch, request));
    }

    @DELETE
    @Path("/{webhookId}")
    @Operation(
            operationId = "removeWebhook",
            summary = "Removes a webhook",
            description = "What has not been sent yet is not sent any more.")
    @APIResponse(responseCode = "204", description = "It is removed")
    public Response remove(
            @PathParam("spaceId") UUID spaceId, @PathParam("webhookId") UUID webhookId) {
        return refusal(spaceId)
                .orElseGet(() ->
                        webhooks.remove(spaceId, webhookId)
                                ? Response.noContent().build()
                                : notFound(webhookId));
    }

    private Optional<Response> refusal(UUID spaceId) {
        return access.refusal(spaceId, caller.require().userId()).map(ProblemResponses::of);
    }

    private static Response created(WebhookOutcome outcome) {
        return outcome instanceof WebhookOutcome.Stored(WebhookView webhook)
                ? Created.at(
                                "/api/v1/spaces/%s/webhooks/%s"
                                        .formatted(webhook.spaceId(), webhook.id()))
                        .entity(webhook)
                        .build()
                : changed(outcome);
    }

    private static Response changed(WebhookOutcome outcome) {
        return switch (outcome) {
            case WebhookOutcome.Stored(WebhookView webhook) -> ok(webhook);
            case WebhookOutcome.NoSuchWebhook(UUID id) -> notFound(id);
            case WebhookOutcome.Stale _ -> ProblemResponses.of(EntityTag.stale());
            case WebhookOutcome.Malformed(FieldError error) ->
                    ProblemResponses.of(PlatformProblem.malformed(error));
            case WebhookOutcome.TooMany(int most) ->
                    ProblemResponses.of(
                            NotificationProblem.TOO_MANY_WEBHOOKS.with(
                                    "A space can have %d webhooks. Remove one first."
                                            .formatted(most)));
            case WebhookOutcome.TurnedOff _ ->
                    ProblemResponses.of(
                            NotificationProblem.WEBHOOKS_OFF.with(
                                    "Only the people who run this platform can turn them on."));
        };
    }

    private static Response ok(WebhookView webhook) {
        return Response.ok(webhook)
                .header(HttpHeaders.ETAG, new EntityTag(webhook.version()).header())
                .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.NO_STORE)
                .build();
    }

    private static Response notFound(UUID webhookId) {
        return ProblemResponses.of(
                PlatformProblem.NOT_FOUND.with("The space has no webhook " + webhookId + "."));
    }
}
