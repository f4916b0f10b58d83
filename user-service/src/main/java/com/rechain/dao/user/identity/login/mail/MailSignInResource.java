package com.rechain.dao.user.identity.login.mail;

import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.identity.login.cookie.SignedInResponses;
import com.rechain.dao.user.identity.login.cookie.SignedInView;
import com.rechain.dao.user.identity.login.throttle.LoginConfig;
import com.rechain.dao.user.identity.login.throttle.MailThrottle;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.Client;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.http.HttpServerRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Signs people in by mail, over HTTP. */
@Path("/api/v1/auth/login")
@Tag(name = "auth")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class MailSignInResource {
    private final SignInLinkAction links;
    private final MailSignIns signIns;
    private final MailThrottle throttle;
    private final SignedInResponses responses;
    private final LoginConfig config;

    MailSignInResource(
            SignInLinkAction links,
            MailSignIns signIns,
            MailThrottle throttle,
            SignedInResponses responses,
            LoginConfig config) {
        this.links = links;
        this.signIns = signIns;
        this.throttle = throttle;
        this.responses = responses;
        this.config = config;
    }

    /** Whether people can sign in by mail. */
    public record MailSignInOffer(boolean offered) {}

    @GET
    @Path("/mail")
    @Operation(operationId = "mailSignInOffer", summary = "Whether I can sign in by mail")
    @APIResponse(responseCode = "200", description = "The offer")
    public MailSignInOffer offer() {
        return new MailSignInOffer(config.byMail());
    }

    @POST
    @Path("/mail")
    @Operation(
            operationId = "sendSignInMail",
            summary = "Send me a link and a code to sign in",
            description =
                    "The response is the same whether the address has an account or not. An account that has"
                            + " confirmed the address gets a link and a code, which work once, for 15 minutes."
                            + " An address that is only invited gets its invitation again.")
    @APIResponse(responseCode = "202", description = "Accepted")
    @Problems("not-found: the operators have switched it off")
    @Problems("too-many-requests: too many mails were asked for")
    public Response send(
            @NotNull @Valid SignInMailRequest request, @Context HttpServerRequest http) {
        if (!config.byMail()) {
            return switchedOff();
        }
        EmailAddress email = EmailAddress.parse(request.email()).orElseThrow();
        Optional<Duration> delay = throttle.countMail(email, Client.of(http));
        if (delay.isPresent()) {
            return MailThrottle.refused(delay.get());
        }
        links.send(email);
        return Response.accepted().build();
    }

    @POST
    @Path("/code")
    @Operation(
            operationId = "signInByCode",
            summary = "Sign in by the code in a mail",
            description = "Answers as /auth/login does. Only the code of the newest mail counts.")
    @APIResponseSchema(SignedInView.class)
    @Problems("invalid-code")
    @Problems("second-factor-required: the code is right, but not enough")
    @Problems("not-found: the operators have switched it off")
    @Problems("too-many-requests: too many failures")
    public Response byCode(
            @NotNull @Valid CodeSignInRequest request,
            @Context HttpHeaders headers,
            @Context HttpServerRequest http) {
        if (!config.byMail()) {
            return switchedOff();
        }
        Client client = Client.of(http);
        EmailAddress email = EmailAddress.parse(request.email()).orElseThrow();
        return responses.afterAttempt(
                signIns.byCode(email, request.digits(), client), client, headers);
    }

    @POST
    @Path("/link")
    @Operation(
            operationId = "signInByLink",
            summary = "Sign in by the link in a mail",
            description =
                    "Answers as /auth/login does. Also takes the link of an invitation to a person without an account: it creates"
                            + " the account, makes its handle and accepts the invitation.")
    @APIResponseSchema(SignedInView.class)
    @Problems("second-factor-required: the link is right, but not enough")
    @Problems("full-sign-in-required: this link signs no one in")
    @Problems({"not-found", "invitation-closed", "email-taken", "handle-taken", "space-closed"})
    @Problems("space-limit-reached")
    @Problems("link-closed, with state and kind")
    @Problems("too-many-requests: hashing is overloaded")
    public Response byLink(
            @NotNull @Valid LinkSignInRequest request,
            @Context HttpHeaders headers,
            @Context HttpServerRequest http) {
        Client client = Client.of(http);
        return responses.afterAttempt(
                signIns.byLink(request.token(), request.answers(), client), client, headers);
    }

    private static Response switchedOff() {
        return ProblemResponses.of(
                PlatformProblem.NOT_FOUND.with("This platform offers no sign-in by mail."));
    }
}
