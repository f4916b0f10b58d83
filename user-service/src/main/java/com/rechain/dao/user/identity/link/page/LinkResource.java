package com.rechain.dao.user.identity.link.page;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.link.MailLink;
import com.rechain.dao.user.identity.link.action.LinkActions;
import com.rechain.dao.user.identity.link.action.LinkActions.OpenLink;
import com.rechain.dao.user.identity.link.action.LinkAnswers;
import com.rechain.dao.user.identity.link.action.LinkOutcome.Done;
import com.rechain.dao.user.identity.link.action.LinkOutcome.Refused;
import com.rechain.dao.user.identity.link.action.LinkOutcome.Spent;
import com.rechain.dao.user.shared.web.Client;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.http.HttpServerRequest;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Shows and uses the links in mails, for the web app. */
@Path("/api/v1/links/{token}")
@Tag(name = "links")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("not-found")
@Problems("link-closed, with state and kind")
public class LinkResource {
    private final LinkActions actions;

    LinkResource(LinkActions actions) {
        this.actions = actions;
    }

    @GET
    @Operation(
            operationId = "getLink",
            summary = "What a link from a mail is for",
            description = "This changes nothing.")
    @APIResponseSchema(LinkView.class)
    public Response show(@PathParam("token") String token) {
        return actions.open(token)
                .map(open -> Ok.noStore(LinkView.of(open)))
                .orElseGet(() -> closed(token));
    }

    @POST
    @Operation(
            operationId = "useLink",
            summary = "Use a link from a mail",
            description = "Does what the link is for. A link works once.")
    @APIResponseSchema(UsedLinkView.class)
    @Problems("malformed-request: the new password cannot be used")
    @Problems("email-taken: another account has the address")
    @Problems({"already-member", "takeover-waits"})
    @Problems("too-many-requests: hashing is overloaded")
    public Response use(
            @PathParam("token") String token,
            @NotNull LinkAnswers answers,
            @Context HttpServerRequest http) {
        Optional<OpenLink> open = actions.open(token);
        if (open.isEmpty()) {
            return closed(token);
        }
        MailLink link = open.get().link();
        return switch (open.get().action().perform(link, answers, Client.of(http))) {
            case Done() -> Ok.noStore(new UsedLinkView(link.kind(), link.subjectId()));
            case Refused(Problem problem) -> ProblemResponses.of(problem);
            case Spent() -> closed(token);
        };
    }

    private Response closed(String token) {
        return ProblemResponses.of(actions.closedProblem(token));
    }
}
