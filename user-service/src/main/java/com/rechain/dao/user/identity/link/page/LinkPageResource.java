package com.rechain.dao.user.identity.link.page;

import com.rechain.dao.platform.http.AppPages;
import com.rechain.dao.user.identity.link.action.LinkAnswers;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Serves the URLs in mails. Browsers are redirected to the web app with the token in the URL
 * fragment, which they never send to a server. API clients get the response of {@link
 * LinkResource}.
 */
@Path("/links/{token}")
@RunOnVirtualThread
public class LinkPageResource {
    private static final String PAGE = "/link#";

    private final LinkResource api;

    LinkPageResource(LinkResource api) {
        this.api = api;
    }

    @GET
    @Operation(hidden = true)
    public Response show(@PathParam("token") String token, @Context HttpServerRequest http) {
        return AppPages.isWantedBy(http)
                ? AppPages.redirect(PAGE, token)
                : AppPages.asJson(api.show(token));
    }

    /** Accepts the HTML form that earlier releases served at this URL. */
    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    @Operation(hidden = true)
    public Response press(
            @PathParam("token") String token,
            @FormParam("password") @Nullable String password,
            @FormParam("handle") @Nullable String handle,
            @FormParam("displayName") @Nullable String displayName,
            @Context HttpHeaders headers,
            @Context HttpServerRequest http) {
        LinkAnswers answers =
                new LinkAnswers(password, handle, displayName, AppPages.language(headers));
        Response used = api.use(token, answers, http);
        return AppPages.isWantedBy(http) ? AppPages.redirect(PAGE, token) : AppPages.asJson(used);
    }
}
