package com.rechain.dao.user.spaces.voting.delegation;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.shared.web.Instants;
import com.rechain.dao.user.shared.web.NotFound;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceReads;
import com.rechain.dao.user.spaces.voting.delegation.PutDelegationsOutcome.Delegated;
import com.rechain.dao.user.spaces.voting.delegation.PutDelegationsOutcome.DelegatesNotMembers;
import com.rechain.dao.user.spaces.voting.delegation.PutDelegationsOutcome.ExpiryPassed;
import com.rechain.dao.user.spaces.voting.delegation.PutDelegationsOutcome.NotAMember;
import com.rechain.dao.user.spaces.voting.delegation.PutDelegationsOutcome.ToOneself;
import com.rechain.dao.user.spaces.voting.delegation.PutDelegationsOutcome.TooManyScopes;
import com.rechain.dao.user.spaces.voting.delegation.PutDelegationsOutcome.UnknownSpace;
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
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Lets members delegate their weight over HTTP, and take it back. */
@Path("/api/v1/spaces")
@Tag(name = "delegations")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("not-found: no space that I may see")
public class DelegationResource {
    private final DelegationService delegations;
    private final DelegationReads reads;

    private final SpaceReads spaces;
    private final CurrentCaller caller;

    DelegationResource(
            DelegationService delegations,
            DelegationReads reads,
            SpaceReads spaces,
            CurrentCaller caller) {
        this.delegations = delegations;
        this.reads = reads;

        this.spaces = spaces;
        this.caller = caller;
    }

    @GET
    @Path("/{idOrSlug}/delegations")
    @Operation(operationId = "listDelegations", summary = "My current delegations in a space")
    @APIResponseSchema(DelegationsView.class)
    public Response mine(@PathParam("idOrSlug") String idOrSlug) {
        UUID me = caller.require().userId();
        UUID spaceId = spaces.require(idOrSlug, caller.userId()).id();
        return Response.ok(reads.givenBy(spaceId, me)).build();
    }

    @PUT
    @Path("/{idOrSlug}/delegations")
    @Operation(
            operationId = "setDelegations",
            summary = "Delegate my weight",
            description =
                    "Replaces all my delegations for one scope: the space, a topic (a label of proposals) or one"
                            + " proposal. The narrowest scope counts. The change affects votes that start later. If I"
                            + " vote myself, my own weight counts for my ballot, even if a delegate has voted before.")
    @APIResponseSchema(
            value = DelegationsView.class,
            responseDescription = "All my delegations in this space")
    @Problems("malformed-request: for example more than my whole weight, or a delegate named twice")
    @Problems("forbidden: I am not a member")
    @Problems({"too-many-delegations", "delegate-not-a-member"})
    @Problems("not-in-token-space")
    public Response put(
            @PathParam("idOrSlug") String idOrSlug, @NotNull @Valid PutDelegationsRequest wanted) {
        String until = wanted.expiresAt();
        Instant expiresAt = until == null ? null : Instants.parse("expiresAt", until);
        UUID me = caller.require().userId();
        return switch (delegations.put(SpaceKey.parse(idOrSlug), me, wanted, expiresAt)) {
            case Delegated(DelegationsView all) -> Response.ok(all).build();
            case UnknownSpace() -> unknownSpace();
            case NotAMember() ->
                    ProblemResponses.of(
                            PlatformProblem.FORBIDDEN.with(
                                    "Only members of the space can delegate."));
            case ToOneself() ->
                    malformed(
                            "delegates",
                            "others",
                            "must not name yourself: weight that you do not delegate stays with you");
            case ExpiryPassed(Instant _) ->
                    malformed("expiresAt", "future", "must be in the future");
            case DelegatesNotMembers(List<UUID> notMembers) ->
                    ProblemResponses.of(
                            UserProblem.DELEGATE_NOT_A_MEMBER
                                    .with(
                                            "Delegates must be members of the space. delegateIds lists those who are not.")
                                    .and("delegateIds", notMembers));
            case TooManyScopes(int max) ->
                    ProblemResponses.of(
                            UserProblem.TOO_MANY_DELEGATIONS.with(
                                    "You can have delegations for at most "
                                            + max
                                            + " scopes: the space, topics and proposals. End one first."));
        };
    }

    @DELETE
    @Path("/{idOrSlug}/delegations/{delegateId}")
    @Operation(
            operationId = "removeDelegation",
            summary = "Take back my weight from a delegate",
            description =
                    "The change affects votes that start later. Repeating it changes nothing.")
    @APIResponse(responseCode = "204", description = "Taken back")
    public Response withdraw(
            @PathParam("idOrSlug") String idOrSlug, @PathParam("delegateId") UUID delegateId) {
        UUID me = caller.require().userId();
        return delegations.withdraw(SpaceKey.parse(idOrSlug), me, delegateId)
                ? Response.noContent().build()
                : unknownSpace();
    }

    private static Response malformed(String field, String rule, String message) {
        return ProblemResponses.of(
                PlatformProblem.MALFORMED_REQUEST
                        .with(field + " " + message + ".")
                        .because(field, rule, message));
    }

    private static Response unknownSpace() {
        return ProblemResponses.of(NotFound.space());
    }
}
