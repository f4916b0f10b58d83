package com.rechain.dao.notification.mail.unsubscribe;

import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.notification.news.preference.Preferences;
import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.EnumSet;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes with which the web app inspects an unsubscribe link, and unsubscribes. */
@Path("/api/v1/notifications/unsubscribe/{token}")
@Tag(name = "notifications")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("not-found")
public class SubscriptionResource {
    private final UnsubscribeLinks links;
    private final UnsubscribedAddresses addresses;
    private final Preferences preferences;

    SubscriptionResource(
            UnsubscribeLinks links, UnsubscribedAddresses addresses, Preferences preferences) {
        this.links = links;
        this.addresses = addresses;
        this.preferences = preferences;
    }

    /** The subscription behind the link of a mail. */
    @Schema(name = "Subscription")
    public record SubscriptionView(
            @Schema(description = "Null if the mail had news of several kinds")
                    @Nullable NotificationKind kind,
            @Schema(examples = "de", description = "The language of the mail") String language,
            @Schema(
                            description =
                                    "False if the mail was an invitation to an address without an account")
                    boolean hasAccount) {}

    /** The body of a request to unsubscribe. */
    public record UnsubscribeRequest(@Schema(required = true) @NotNull UnsubscribeScope scope) {}

    @GET
    @Operation(
            operationId = "subscription",
            summary = "Shows what an unsubscribe link is about",
            description = "This changes nothing.")
    @APIResponseSchema(value = SubscriptionView.class, responseDescription = "The subscription")
    public Response show(@PathParam("token") String token) {
        return links.read(token)
                .map(SubscriptionResource::ok)
                .orElseGet(SubscriptionResource::unknown);
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "unsubscribe",
            summary = "Ends mails of one kind, or all notification mails",
            description = "Needs no sign-in. Can be repeated.")
    @APIResponseSchema(value = SubscriptionView.class, responseDescription = "Ended")
    public Response unsubscribe(
            @PathParam("token") String token, @NotNull @Valid UnsubscribeRequest request) {
        Subscription subscription = links.read(token).orElse(null);
        if (subscription == null) {
            return unknown();
        }
        if (!subscription.hasAccount()) {
            addresses.add(subscription.readerId());
            return ok(subscription);
        }
        NotificationKind kind = subscription.kind();
        preferences.stopMail(
                subscription.readerId(),
                kind == null || request.scope() == UnsubscribeScope.ALL
                        ? EnumSet.allOf(NotificationKind.class)
                        : EnumSet.of(kind));
        return ok(subscription);
    }

    private static Response ok(Subscription subscription) {
        return Response.ok(
                        new SubscriptionView(
                                subscription.kind(),
                                subscription.language().code(),
                                subscription.hasAccount()),
                        MediaType.APPLICATION_JSON_TYPE)
                .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.NO_STORE)
                .build();
    }

    private static Response unknown() {
        return ProblemResponses.of(
                PlatformProblem.NOT_FOUND.with(
                        "This link is not complete. Copy it from the mail again."));
    }
}
