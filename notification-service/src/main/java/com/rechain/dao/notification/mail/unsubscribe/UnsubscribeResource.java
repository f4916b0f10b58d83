package com.rechain.dao.notification.mail.unsubscribe;

import com.rechain.dao.notification.mail.unsubscribe.SubscriptionResource.UnsubscribeRequest;
import com.rechain.dao.platform.http.AppPages;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Serves the unsubscribe URL in mails. Browsers are redirected to the web app. Mail clients POST
 * {@code List-Unsubscribe=One-Click} themselves, in either form encoding (RFC 8058).
 */
@Path("/unsubscribe/{token}")
@RunOnVirtualThread
public class UnsubscribeResource {
    private final SubscriptionResource api;

    UnsubscribeResource(SubscriptionResource api) {
        this.api = api;
    }

    @GET
    @Operation(hidden = true)
    public Response show(@PathParam("token") String token, @Context HttpServerRequest http) {
        return AppPages.isWantedBy(http)
                ? AppPages.redirect("/stop-mails#", token)
                : api.show(token);
    }

    @POST
    @Consumes({MediaType.MULTIPART_FORM_DATA, MediaType.APPLICATION_FORM_URLENCODED})
    @Operation(hidden = true)
    public Response unsubscribe(
            @PathParam("token") String token, @FormParam("scope") @Nullable String scope) {
        return api.unsubscribe(
                token,
                new UnsubscribeRequest(
                        UnsubscribeScope.ALL.name().equals(scope)
                                ? UnsubscribeScope.ALL
                                : UnsubscribeScope.KIND));
    }
}
