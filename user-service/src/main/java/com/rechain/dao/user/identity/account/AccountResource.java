package com.rechain.dao.user.identity.account;

import com.rechain.dao.platform.cache.response.EntityTag;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.account.CloseOutcome.Blocked;
import com.rechain.dao.user.identity.account.CloseOutcome.Closed;
import com.rechain.dao.user.identity.account.UpdateOutcome.Stale;
import com.rechain.dao.user.identity.account.UpdateOutcome.Updated;
import com.rechain.dao.user.identity.account.lookup.AccountReads;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.account.lookup.PublicAccountView;
import com.rechain.dao.user.shared.web.UserProblem;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Shows profiles over HTTP, and lets people change and close their own account. */
@Path("/api/v1/users")
@Tag(name = "users")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class AccountResource {
    private final AccountService accounts;
    private final AccountReads reads;
    private final CurrentCaller caller;

    AccountResource(AccountService accounts, AccountReads reads, CurrentCaller caller) {
        this.accounts = accounts;
        this.reads = reads;
        this.caller = caller;
    }

    @GET
    @Path("/me")
    @Authenticated
    @Operation(
            operationId = "getMyProfile",
            summary = "My profile",
            description = "The ETag names its version. Send it as If-Match to change the profile.")
    @APIResponseSchema(AccountView.class)
    @Problems("not-found: the account was closed")
    public Response me() {
        return reads.findOwn(caller.require().userId())
                .map(AccountResource::ok)
                .orElseGet(AccountResource::unknown);
    }

    @PATCH
    @Path("/me")
    @Authenticated
    @Operation(operationId = "editMyProfile", summary = "Change my profile")
    @APIResponseSchema(AccountView.class)
    @Problems("not-found: the account was closed")
    @Problems("precondition-failed: the profile has changed since it was read")
    @Problems("precondition-required: send If-Match")
    public Response update(
            @HeaderParam(HttpHeaders.IF_MATCH) @Nullable String ifMatch,
            @NotNull @Valid ProfileChange change) {
        UUID id = caller.require().userId();
        if (ifMatch == null || ifMatch.isBlank()) {
            return ProblemResponses.of(EntityTag.missing());
        }
        return switch (accounts.update(id, ifMatch, change)) {
            case Updated(AccountView account) -> ok(account);
            case Stale() -> ProblemResponses.of(EntityTag.stale());
            case UpdateOutcome.UnknownAccount() -> unknown();
        };
    }

    @DELETE
    @Path("/me")
    @Authenticated
    @Operation(
            operationId = "closeMyAccount",
            summary = "Close my account",
            description =
                    "This cannot be undone. Handle, name and address are replaced, all sessions end, and the weight in"
                            + " every space becomes 0 from now on. Ballots that were cast before still count."
                            + " A wallet that signs in again gets an account with the same id.")
    @APIResponse(responseCode = "204", description = "Closed")
    @Problems("not-found: the account was closed before")
    @Problems("last-owner: hand over your spaces first")
    public Response close() {
        return switch (accounts.close(caller.require().userId())) {
            case Closed() -> Response.noContent().build();
            case CloseOutcome.UnknownAccount() -> unknown();
            case Blocked blocked -> blocked(blocked);
        };
    }

    @GET
    @Path("/{id}")
    @Operation(operationId = "getUser", summary = "The public profile of a user")
    @APIResponseSchema(PublicAccountView.class)
    @Problems("not-found")
    public Response user(@PathParam("id") UUID id) {
        return reads.findPublic(id)
                .map(account -> Response.ok(account).build())
                .orElseGet(AccountResource::unknown);
    }

    private static Response ok(AccountView account) {
        return Response.ok(account)
                .header(HttpHeaders.ETAG, new EntityTag(account.version()).header())
                .header(HttpHeaders.CACHE_CONTROL, "no-store")
                .build();
    }

    private static Response unknown() {
        return ProblemResponses.of(PlatformProblem.NOT_FOUND.with("There is no such account."));
    }

    private static Response blocked(Blocked blocked) {
        Problem problem =
                UserProblem.LAST_OWNER.with(
                        "You are the only owner of a space. Make another member its owner first.");
        for (String obstacle : blocked.obstacles()) {
            problem = problem.because("account", "last-owner", obstacle);
        }
        return ProblemResponses.of(problem);
    }
}
