package com.rechain.dao.notification.routing.reminder;

import com.rechain.dao.notification.facts.client.AdminCheck;
import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.routing.announcement.RemindOutcome;
import com.rechain.dao.notification.routing.announcement.Reminders;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes by which admins see who has not voted, and remind them. */
@Path("/api/v1/proposals/{id}/turnout")
@Tag(name = "turnout")
@Authenticated
@RunOnVirtualThread
@Problems("forbidden: only admins and owners may")
@Problems("not-found: no such published proposal, or you may not see it")
@Problems({"membership-unknown", "unavailable"})
public class TurnoutResource {
    private final TurnoutReads reads;
    private final Reminders reminders;
    private final AdminCheck admins;
    private final CurrentCaller caller;

    TurnoutResource(
            TurnoutReads reads, Reminders reminders, AdminCheck admins, CurrentCaller caller) {
        this.reads = reads;
        this.reminders = reminders;
        this.admins = admins;
        this.caller = caller;
    }

    @GET
    @Operation(
            operationId = "turnout",
            summary = "How many have voted, and when the others can be reminded",
            description =
                    "For admins and owners. It has no choices, so it also answers while the rules hide the tally.")
    @APIResponseSchema(value = TurnoutView.class, responseDescription = "The turnout")
    @Problems("state-conflict: voting has not begun")
    public Response turnout(@PathParam("id") UUID proposalId) {
        return asAdmin(proposalId, proposal -> okOrNotBegun(reads.turnout(proposal)));
    }

    @GET
    @Path("/missing-voters")
    @Operation(
            operationId = "listMissingVoters",
            summary = "Lists who can vote and has not",
            description =
                    "For admins and owners. Invitees who count are listed. People whose whole weight delegates have cast are not. In a token space, only followers are listed.")
    @APIResponseSchema(value = MissingVoterPage.class, responseDescription = "One page")
    @Problems("state-conflict: voting has not begun")
    public Response missing(
            @PathParam("id") UUID proposalId,
            @QueryParam("limit")
                    @Parameter(
                            schema =
                                    @Schema(
                                            type = SchemaType.INTEGER,
                                            minimum = "1",
                                            maximum = "100",
                                            defaultValue = "20"))
                    @Nullable Integer limit,
            @QueryParam("cursor") @Nullable String cursor) {
        String after = cursor == null || cursor.isEmpty() ? null : cursor;
        return asAdmin(
                proposalId,
                proposal ->
                        okOrNotBegun(
                                reads.missing(
                                        proposal,
                                        !caller.require().isProgram(),
                                        PageLimit.of(limit),
                                        after)));
    }

    @POST
    @Path("/reminders")
    @Operation(
            operationId = "remindMissingVoters",
            summary = "Reminds all who have not voted",
            description =
                    "For admins and owners, at the earliest four hours after the last reminder. People are told as they have chosen for VOTE_ENDS_SOON.")
    @APIResponse(responseCode = "202", description = "They will be reminded at once")
    @Problems("state-conflict: voting is not open, or the vote belongs to a meeting")
    @Problems("too-many-requests: the last reminder was less than four hours ago")
    public Response remind(@PathParam("id") UUID proposalId) {
        return asAdmin(
                proposalId,
                proposal -> respond(reminders.remindNow(proposal, caller.require().userId())));
    }

    private Response asAdmin(UUID proposalId, Function<KnownProposal, Response> answer) {
        Problem notFound =
                PlatformProblem.NOT_FOUND.with("There is no such proposal, or you may not see it.");
        Problem forbidden =
                PlatformProblem.FORBIDDEN.with(
                        "Only admins and owners of the space may see who has not voted, and remind them.");
        KnownProposal proposal = reads.proposal(proposalId).orElse(null);
        if (proposal == null) {
            return ProblemResponses.of(notFound);
        }
        return admins.refusal(proposal.spaceId(), caller.require().userId(), forbidden, notFound)
                .map(ProblemResponses::of)
                .orElseGet(() -> answer.apply(proposal));
    }

    private static Response okOrNotBegun(Optional<?> view) {
        return view.map(Ok::privateNoStore)
                .orElseGet(() ->
                        ProblemResponses.of(
                                PlatformProblem.STATE_CONFLICT.with("Voting has not begun.")));
    }

    private static Response respond(RemindOutcome outcome) {
        return switch (outcome) {
            case RemindOutcome.Announced _ -> Response.accepted().build();
            case RemindOutcome.NotOpen _ ->
                    ProblemResponses.of(
                            PlatformProblem.STATE_CONFLICT.with(
                                    "People can be reminded only while voting is open."));
            case RemindOutcome.NoReminders _ ->
                    ProblemResponses.of(
                            PlatformProblem.STATE_CONFLICT.with(
                                    "The votes of a meeting have no reminders of their own."));
            case RemindOutcome.TooSoon(Duration wait) ->
                    ProblemResponses.of(
                            PlatformProblem.TOO_MANY_REQUESTS
                                    .with(
                                            "The last reminder was less than %d hours ago."
                                                    .formatted(Reminders.MIN_INTERVAL.toHours()))
                                    .retryAfter(wait));
        };
    }
}
