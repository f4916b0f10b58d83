package com.rechain.dao.voting.secret.decryption;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.voting.box.access.BoxAccess;
import com.rechain.dao.voting.secret.trustee.TrusteeGroup;
import com.rechain.dao.voting.secret.trustee.TrusteeReminders;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The HTTP routes by which people follow a secret vote, and trustees decrypt its result. */
@Path("/api/v1/proposals/{id}/secret")
@Tag(name = "votes")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems(
        "not-found: no such proposal, you may not see it, or it is no secret vote that has opened")
public class SecretVoteResource {
    private final BoxAccess boxes;
    private final SecretVotes votes;
    private final CurrentCaller caller;

    private final TrusteeReminders reminders;

    SecretVoteResource(
            BoxAccess boxes, SecretVotes votes, TrusteeReminders reminders, CurrentCaller caller) {
        this.reminders = reminders;
        this.boxes = boxes;
        this.votes = votes;
        this.caller = caller;
    }

    /** A trustee's share of the key. */
    public record TrusteeShare(
            @Schema(description = "Encrypted; only the trustee's code opens it") String share) {}

    /** A trustee's part of decrypting the totals. */
    public record DecryptionRequest(
            @NotNull
                    @Schema(description = "The partial decryption of Belenios 3.3.0, byte for byte")
                    String decryption) {}

    @GET
    @Operation(
            operationId = "secretVote",
            summary =
                    "Who holds the key of a secret vote, its turnout, and who has still to open its result")
    @APIResponseSchema(value = SecretVoteView.class, responseDescription = "The state")
    public Response view(@PathParam("id") UUID proposalId) {
        return withSecretVote(proposalId, vote -> Ok.privateNoStore(vote.view()));
    }

    @GET
    @Path("/share")
    @Authenticated
    @Operation(
            operationId = "myShare",
            summary = "My encrypted share of the key, as a trustee of this vote")
    @APIResponseSchema(value = TrusteeShare.class, responseDescription = "The share")
    @Problems("forbidden: you are no trustee of this vote")
    public Response share(@PathParam("id") UUID proposalId) {
        return asTrustee(
                proposalId,
                (_, trustee) -> Ok.privateNoStore(new TrusteeShare(trustee.encryptedShare())));
    }

    @PUT
    @Path("/decryption")
    @Authenticated
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "openResult",
            summary = "Sends my part of decrypting the totals",
            description =
                    "Check the encrypted archive first, as `./dao secret open` does. The result follows within seconds once enough trustees have sent theirs.")
    @APIResponse(responseCode = "204", description = "It is stored, or no longer needed")
    @Problems("malformed-request")
    @Problems("forbidden: you are no trustee of this vote")
    @Problems("state-conflict: the totals are not added up yet, or the vote was canceled")
    @Problems("invalid-trustee-message")
    public Response open(
            @PathParam("id") UUID proposalId, @NotNull @Valid DecryptionRequest request) {
        return asTrustee(
                proposalId,
                (vote, trustee) ->
                        votes.submitDecryption(vote, trustee, request.decryption())
                                .map(ProblemResponses::of)
                                .orElseGet(() -> Response.noContent().build()));
    }

    @POST
    @Path("/reminders")
    @Authenticated
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(operationId = "remindOfResult", summary = "Asks a trustee again to open the result")
    @APIResponse(responseCode = "204", description = "The trustee is told")
    @Problems("malformed-request")
    @Problems("forbidden: you are no owner, admin or trustee")
    @Problems(
            "not-found: no such proposal, you are no member of its space, or it is no secret vote that has opened")
    @Problems(
            "state-conflict: the result does not wait for this person, or they were reminded in the last ten minutes")
    @Problems("unavailable: the membership cannot be checked now")
    public Response remind(
            @PathParam("id") UUID proposalId,
            @NotNull @Valid TrusteeReminders.ReminderRequest request) {
        UUID by = caller.require().userId();
        UUID userId = request.userId();
        return withSecretVote(
                proposalId,
                vote ->
                        vote.group()
                                .map(group ->
                                        reminders.remindOfResult(
                                                group, by, userId, proposalId, vote.awaits(userId)))
                                .orElse(
                                        Optional.of(
                                                PlatformProblem.STATE_CONFLICT.with(
                                                        "This vote has no trustees.")))
                                .map(ProblemResponses::of)
                                .orElseGet(() -> Response.noContent().build()));
    }

    private Response asTrustee(
            UUID proposalId,
            BiFunction<SecretVotes.StartedSecretVote, TrusteeGroup.Trustee, Response> answer) {
        return withSecretVote(
                proposalId,
                vote ->
                        vote.trustee(caller.require().userId())
                                .map(trustee -> answer.apply(vote, trustee))
                                .orElseGet(() ->
                                        ProblemResponses.of(
                                                PlatformProblem.FORBIDDEN.with(
                                                        "Only the trustees of this vote may do this."))));
    }

    private Response withSecretVote(
            UUID proposalId, Function<SecretVotes.StartedSecretVote, Response> answer) {
        return boxes.ifVisible(
                proposalId,
                box ->
                        votes.find(box)
                                .map(answer)
                                .orElseGet(() ->
                                        ProblemResponses.of(
                                                PlatformProblem.NOT_FOUND.with(
                                                        "This is no secret vote, or it has not opened."))));
    }
}
