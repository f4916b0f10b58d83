package com.rechain.dao.user.spaces.members.invitation.answer;

import com.rechain.dao.platform.http.AppPages;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.link.action.LinkAnswers;
import com.rechain.dao.user.identity.link.action.LinkOutcome;
import com.rechain.dao.user.identity.link.action.LinkOutcome.Done;
import com.rechain.dao.user.identity.link.action.LinkOutcome.Refused;
import com.rechain.dao.user.identity.link.action.LinkOutcome.Spent;
import com.rechain.dao.user.shared.web.Client;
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

/** Redirects browsers from an invitation link to the web app. Other clients get JSON. */
@Path("/invitation-links/{token}")
@RunOnVirtualThread
public class OpenLinkPageResource {
    private static final String PAGE = "/register?invitation=";

    private final OpenLinkResource api;
    private final OpenLinkJoining joining;

    OpenLinkPageResource(OpenLinkResource api, OpenLinkJoining joining) {
        this.api = api;
        this.joining = joining;
    }

    @GET
    @Operation(hidden = true)
    public Response show(@PathParam("token") String token, @Context HttpServerRequest http) {
        return AppPages.isWantedBy(http)
                ? AppPages.redirect(PAGE, token)
                : AppPages.asJson(api.show(token));
    }

    /** Accepts the sign-in and registration forms that earlier releases served at this URL. */
    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    @Operation(hidden = true)
    public Response press(
            @PathParam("token") String token,
            @FormParam("way") @Nullable String way,
            @FormParam("name") @Nullable String name,
            @FormParam("email") @Nullable String email,
            @FormParam("handle") @Nullable String handle,
            @FormParam("displayName") @Nullable String displayName,
            @FormParam("password") @Nullable String password,
            @Context HttpHeaders headers,
            @Context HttpServerRequest http) {
        Response response = api.show(token);
        if (response.getStatusInfo().toEnum() == Response.Status.OK) {
            LinkAnswers answers =
                    new LinkAnswers(password, handle, displayName, AppPages.language(headers));
            LinkOutcome outcome =
                    "newcomer".equals(way)
                            ? joining.register(token, text(email), answers)
                            : joining.signIn(token, text(name), text(password), Client.of(http));
            response =
                    switch (outcome) {
                        case Done() -> response;
                        case Refused(Problem problem) -> ProblemResponses.of(problem);
                        case Spent() -> api.show(token);
                    };
        }
        return AppPages.isWantedBy(http)
                ? AppPages.redirect(PAGE, token)
                : AppPages.asJson(response);
    }

    private static String text(@Nullable String value) {
        return value == null ? "" : value;
    }
}
