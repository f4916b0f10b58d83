package com.rechain.dao.voting.box.candidate;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.access.BoxAccess;
import com.rechain.dao.voting.box.space.SpaceRoles;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The HTTP route by which admins record that a candidate has withdrawn. */
@Path("/api/v1/proposals/{id}/withdrawals/{choice}")
@Tag(name = "votes")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class WithdrawalResource {

    private final BoxAccess boxes;
    private final SpaceRoles roles;
    private final WithdrawalService withdrawals;
    private final CurrentCaller caller;

    WithdrawalResource(
            BoxAccess boxes,
            SpaceRoles roles,
            WithdrawalService withdrawals,
            CurrentCaller caller) {
        this.boxes = boxes;
        this.roles = roles;
        this.withdrawals = withdrawals;
        this.caller = caller;
    }

    @PUT
    @Operation(
            operationId = "withdrawCandidate",
            summary = "Enters that a candidate has withdrawn from an election",
            description =
                    "Possible until the vote ends. It goes into the public log, and cannot be undone. Ballots that name the candidate stay valid.")
    @APIResponseSchema(
            value = WithdrawalOutcome.Withdrawn.class,
            responseDescription = "All who have withdrawn")
    @Problems("forbidden: you are no owner or admin")
    @Problems("not-found: no such proposal or candidate, or you are no member of its space")
    @Problems("state-conflict: the vote is no election, or is over")
    @Problems("unavailable: the membership cannot be checked now")
    public Response withdraw(
            @PathParam("id") UUID proposalId,
            @Parameter(description = "The candidate's number among the choices, from 1")
                    @PathParam("choice")
                    int choice) {
        UUID userId = caller.require().userId();
        return boxes.ifVisible(proposalId, box -> asAdmin(box, choice, userId));
    }

    private Response asAdmin(Box box, int choice, UUID userId) {
        return roles.checkRole(
                        box.spaceId(),
                        userId,
                        SpaceRole.ADMIN,
                        "Only owners and admins enter that a candidate has withdrawn.")
                .map(ProblemResponses::of)
                .orElseGet(() -> response(withdrawals.withdraw(box, choice, userId)));
    }

    private static Response response(WithdrawalOutcome outcome) {
        return switch (outcome) {
            case WithdrawalOutcome.Withdrawn all -> Response.ok(all).build();
            case WithdrawalOutcome.NoCandidate _ ->
                    ProblemResponses.of(
                            PlatformProblem.NOT_FOUND.with(
                                    "The election has no candidate with this number."));
            case WithdrawalOutcome.NoElection _ ->
                    ProblemResponses.of(
                            PlatformProblem.STATE_CONFLICT.with(
                                    "This vote fills no seats, so it has no candidates. The options of a published vote cannot be changed; other options need a new vote."));
            case WithdrawalOutcome.TooLate(String state) ->
                    ProblemResponses.of(
                            PlatformProblem.STATE_CONFLICT
                                    .with(
                                            "The election is over, so a candidate can no longer withdraw.")
                                    .and("state", state));
        };
    }
}
