package com.rechain.dao.user.operator.account;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.user.identity.account.lookup.AccountStatus;
import com.rechain.dao.user.operator.OperatorAccess;
import com.rechain.dao.user.operator.ReasonRequest;
import com.rechain.dao.user.operator.account.SuspensionOutcome.AlreadySuspended;
import com.rechain.dao.user.operator.account.SuspensionOutcome.IsOperator;
import com.rechain.dao.user.operator.account.SuspensionOutcome.Restored;
import com.rechain.dao.user.operator.account.SuspensionOutcome.Suspended;
import com.rechain.dao.user.operator.account.SuspensionOutcome.UnknownAccount;
import com.rechain.dao.user.shared.web.EnumParameters;
import com.rechain.dao.user.shared.web.NotFound;
import com.rechain.dao.user.shared.web.UserProblem;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Lets operators find, suspend and restore accounts over HTTP. */
@Path("/api/v1/operator/accounts")
@Tag(name = "operators")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("forbidden: I am not an operator")
public class PlatformAccountResource {
    private final PlatformAccountReads reads;
    private final Suspensions suspensions;
    private final OperatorAccess access;

    PlatformAccountResource(
            PlatformAccountReads reads, Suspensions suspensions, OperatorAccess access) {
        this.reads = reads;
        this.suspensions = suspensions;
        this.access = access;
    }

    /** The form of a page of accounts, for the OpenAPI document. */
    @Schema(name = "PagePlatformAccount")
    record AccountPage(List<PlatformAccountView> items, @Nullable String nextCursor) {}

    @GET
    @Operation(
            operationId = "listPlatformAccounts",
            summary = "The accounts of the platform, newest first",
            description = "For operators. Without a filter, all accounts.")
    @APIResponseSchema(value = AccountPage.class, responseDescription = "One page")
    public Response list(
            @QueryParam("id") @Nullable UUID id,
            @Parameter(description = "The whole handle, in any case", example = "ada")
                    @QueryParam("handle")
                    @Nullable String handle,
            @Parameter(description = "The whole address", example = "ada@example.org")
                    @QueryParam("email")
                    @Nullable String email,
            @Parameter(description = "The whole address of a wallet, on any chain")
                    @QueryParam("wallet")
                    @Nullable String wallet,
            @Parameter(schema = @Schema(implementation = AccountStatus.class)) @QueryParam("status")
                    @Nullable String status,
            @QueryParam("limit") @Nullable Integer limit,
            @QueryParam("cursor") @Nullable String cursor) {
        access.require();
        AccountFilter filter =
                new AccountFilter(
                        id,
                        handle,
                        email,
                        wallet,
                        EnumParameters.of("status", status, AccountStatus.values()));
        return Ok.privateNoStore(reads.list(filter, PageLimit.of(limit), cursor));
    }

    @PUT
    @Path("/{userId}/suspension")
    @Operation(
            operationId = "suspendAccount",
            summary = "Suspend an account",
            description =
                    "For operators. The person is signed out everywhere within seconds, and their programs lose their"
                            + " access. The reason is told by mail, and to who signs in with the right password."
                            + " Suspending the account again changes nothing; the first reason stays.")
    @APIResponseSchema(value = PlatformAccountView.class, responseDescription = "Suspended")
    @Problems("not-found: there is no such account, or it was closed")
    @Problems("user-is-operator: dismiss the operator first")
    public Response suspend(
            @PathParam("userId") UUID userId, @NotNull @Valid ReasonRequest request) {
        return respond(userId, suspensions.suspend(access.require(), userId, request.reason()));
    }

    @DELETE
    @Path("/{userId}/suspension")
    @Operation(
            operationId = "restoreAccount",
            summary = "Restore a suspended account",
            description =
                    "For operators. The person can sign in again, and is still a member of their spaces. They have to"
                            + " create new tokens for their programs. Restoring the account again changes nothing.")
    @APIResponseSchema(value = PlatformAccountView.class, responseDescription = "Restored")
    @Problems("not-found: there is no such account, or it was closed")
    public Response restore(@PathParam("userId") UUID userId) {
        return respond(userId, suspensions.restore(access.require(), userId));
    }

    private Response respond(UUID userId, SuspensionOutcome outcome) {
        return switch (outcome) {
            case Suspended(), AlreadySuspended(), Restored() ->
                    reads.find(userId)
                            .map(Ok::privateNoStore)
                            .orElseGet(() -> ProblemResponses.of(NotFound.user()));
            case IsOperator() ->
                    ProblemResponses.of(
                            UserProblem.USER_IS_OPERATOR.with(
                                    "Dismiss this operator first, then suspend the account."));
            case UnknownAccount() -> ProblemResponses.of(NotFound.user());
        };
    }
}
