package com.rechain.dao.user.identity.address;

import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.identity.account.lookup.WalletView;
import com.rechain.dao.user.identity.login.throttle.MailThrottle;
import com.rechain.dao.user.identity.secondfactor.proof.RecentSignIn;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.text.email.EmailForm;
import com.rechain.dao.user.shared.web.Client;
import com.rechain.dao.user.shared.web.ExampleAccounts;
import com.rechain.dao.user.shared.web.UserProblem;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.http.HttpServerRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** HTTP endpoints that set and remove the notification email address of a wallet account. */
@Path("/api/v1/users/me/email/notifications")
@Tag(name = "users")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems({"recent-sign-in-required", "state-conflict: the account has no wallet"})
public class NotificationAddressResource {
    private final WalletNotificationEmails addresses;
    private final RecentSignIn recentSignIn;
    private final MailThrottle throttle;
    private final CurrentCaller caller;

    NotificationAddressResource(
            WalletNotificationEmails addresses,
            RecentSignIn recentSignIn,
            MailThrottle throttle,
            CurrentCaller caller) {
        this.addresses = addresses;
        this.recentSignIn = recentSignIn;
        this.throttle = throttle;
        this.caller = caller;
    }

    /** The body of a request to set the notification email address. */
    public record NotificationAddressRequest(
            @Schema(required = true, examples = ExampleAccounts.NEW_EMAIL, maxLength = 254)
                    @NotNull
                    @EmailForm
                    String email) {

        /** Leaves the address out, so that no log has it. */
        @Override
        public String toString() {
            return "NotificationAddressRequest[…]";
        }
    }

    @PUT
    @Operation(
            operationId = "setNotificationEmail",
            summary = "Get the notifications of my wallet's account by mail",
            description =
                    "Needs a sign-in in the last ten minutes. The address gets a link, and notifications once you have"
                            + " used it. No one can sign in or vote by it. Other accounts may have the same address.")
    @APIResponse(responseCode = "202", description = "The link will be sent")
    @Problems("too-many-requests: the address has got too many mails lately")
    public Response set(
            @NotNull @Valid NotificationAddressRequest request, @Context HttpServerRequest http) {
        UUID id = requireRecentWalletSignIn();
        EmailAddress wanted = EmailAddress.parse(request.email()).orElseThrow();
        Optional<Duration> delay = throttle.countMail(wanted, Client.of(http));
        if (delay.isPresent()) {
            return MailThrottle.refused(delay.get());
        }
        addresses.request(id, wanted);
        return Response.accepted().build();
    }

    @DELETE
    @Operation(
            operationId = "removeNotificationEmail",
            summary = "Remove the e-mail address of my wallet's account",
            description = "Needs a sign-in in the last ten minutes. Can be repeated.")
    @APIResponse(responseCode = "204", description = "Removed")
    public Response remove() {
        addresses.remove(requireRecentWalletSignIn());
        return Response.noContent().build();
    }

    private UUID requireRecentWalletSignIn() {
        Caller me = caller.require();
        if (!WalletView.isWalletId(me.userId())) {
            throw PlatformProblem.STATE_CONFLICT.exception(
                    "Your account has no wallet. Change its address by PUT /api/v1/users/me/email.");
        }
        if (!recentSignIn.isRecent(me)) {
            throw UserProblem.RECENT_SIGN_IN_REQUIRED.exception(
                    "Sign in with your wallet again. Then you have ten minutes.");
        }
        return me.userId();
    }
}
