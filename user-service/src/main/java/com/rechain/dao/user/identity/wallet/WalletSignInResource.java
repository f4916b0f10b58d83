package com.rechain.dao.user.identity.wallet;

import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.user.chain.ChainAddresses;
import com.rechain.dao.user.chain.Chains;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.login.cookie.KnownDevices;
import com.rechain.dao.user.identity.login.cookie.SignedInResponses;
import com.rechain.dao.user.identity.login.cookie.SignedInView;
import com.rechain.dao.user.identity.session.OpenedSession;
import com.rechain.dao.user.identity.session.SignInOutcome.Refused;
import com.rechain.dao.user.identity.session.SignInOutcome.SignedIn;
import com.rechain.dao.user.shared.web.Client;
import com.rechain.dao.user.shared.web.ExampleAccounts;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.http.HttpServerRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Signs people in with a wallet over HTTP. */
@Path(WalletSignInResource.PATH)
@Tag(name = "auth")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class WalletSignInResource {
    static final String PATH = "/api/v1/auth/wallet";

    private final Chains chains;
    private final WalletSignInMessages messages;
    private final WalletSignIns signIns;
    private final WalletSignInCookie cookie;
    private final SignedInResponses responses;
    private final KnownDevices devices;

    WalletSignInResource(
            Chains chains,
            WalletSignInMessages messages,
            WalletSignIns signIns,
            WalletSignInCookie cookie,
            SignedInResponses responses,
            KnownDevices devices) {
        this.chains = chains;
        this.messages = messages;
        this.signIns = signIns;
        this.cookie = cookie;
        this.responses = responses;
        this.devices = devices;
    }

    /** The wallet that wants to sign in. */
    public record WalletChallengeRequest(
            @Schema(required = true, examples = "31337", description = "One of /chains") @NotNull
                    Long chainId,
            @Schema(
                            required = true,
                            examples = ExampleAccounts.WALLET,
                            description = "Mixed case must have the checksum of EIP-55")
                    @NotNull
                    String address) {}

    /** The text that the wallet must sign. */
    @Schema(name = "WalletChallenge")
    public record ChallengeView(@Schema(description = "As EIP-4361 defines it") String message) {}

    @POST
    @Path("/challenge")
    @Operation(
            operationId = "beginWalletSignIn",
            summary = "Begin to sign in with a wallet",
            description =
                    "Sign the message by personal_sign. It works once, for a day, and only with the cookie of this response.")
    @APIResponseSchema(ChallengeView.class)
    @Problems("malformed-request: the address is wrong, or this platform does not read the chain")
    public Response challenge(
            @NotNull @Valid WalletChallengeRequest request, @Context HttpHeaders headers) {
        Address address = ChainAddresses.require("address", request.address());
        chains.require(request.chainId(), "chainId");
        String browser = cookie.idOf(headers);
        return Response.ok(new ChallengeView(messages.write(request.chainId(), address, browser)))
                .cookie(cookie.of(browser))
                .header(HttpHeaders.CACHE_CONTROL, "no-store")
                .build();
    }

    @POST
    @Operation(
            operationId = "signInWithWallet",
            summary = "Sign in with a wallet",
            description =
                    "The response is that of /auth/login. The first sign-in creates the account of this address on this"
                            + " chain. A contract signs by ERC-1271 or ERC-6492, and its session ends after a day.")
    @APIResponseSchema(SignedInView.class)
    @Problems({"invalid-wallet-signature", "account-suspended"})
    @Problems("sign-in-closed: the message was changed or used, has expired, or lacks its cookie")
    @Problems("too-many-requests: too many signatures that are wrong or of contracts")
    @Problems("unavailable: no node can check the signature of a contract")
    public Response signIn(
            @NotNull @Valid WalletSignInRequest request,
            @Context HttpHeaders headers,
            @Context HttpServerRequest http) {
        Client client = Client.of(http);
        return switch (signIns.signIn(request, cookie.idOf(headers), client)) {
            case SignedIn(OpenedSession session, AccountView account) ->
                    responses.of(
                            session, account, devices.recordSignIn(account, client, headers, PATH));
            case Refused(Problem problem) -> ProblemResponses.of(problem);
        };
    }
}
