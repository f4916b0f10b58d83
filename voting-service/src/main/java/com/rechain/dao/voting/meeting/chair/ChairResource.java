package com.rechain.dao.voting.meeting.chair;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.voting.meeting.access.MeetingFloorAccess;
import com.rechain.dao.voting.meeting.floor.FloorView;
import com.rechain.dao.voting.meeting.floor.MeetingFloorReads;
import com.rechain.dao.voting.meeting.request.OfficerText;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes by which the chair leads a meeting. */
@Path("/api/v1/meetings/{id}/floor")
@Tag(name = "meetings")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("not-found: no such meeting, or you may not see it")
@Problems("forbidden: you are neither the chair nor the secretary")
public class ChairResource {
    private final MeetingFloorAccess access;
    private final ChairService chair;
    private final MeetingFloorReads reads;
    private final VoteCancellations cancellations;

    ChairResource(
            MeetingFloorAccess access,
            ChairService chair,
            MeetingFloorReads reads,
            VoteCancellations cancellations) {
        this.cancellations = cancellations;
        this.access = access;
        this.chair = chair;
        this.reads = reads;
    }

    /** The agenda item or amendment that the members' phones and the projector should show. */
    public record CallItemRequest(
            @Schema(description = "An item or an amendment; null for none", nullable = true)
                    @Nullable UUID subjectId) {}

    /** The reason for canceling a vote. */
    @Schema(requiredProperties = "reason")
    public record CancelVoteRequest(
            @Schema(
                            minLength = 1,
                            maxLength = OfficerText.MAX_LENGTH,
                            description = "For the members, the minutes and the archive")
                    @Nullable String reason) {}

    /** The new end of all votes. */
    public record MeetingExtensionRequest(@NotNull Instant endsAt) {}

    @PUT
    @Path("/item")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "callItem",
            summary = "Puts an item or an amendment before the meeting")
    @APIResponseSchema(value = FloorView.class, responseDescription = "The floor")
    @Problems("meeting-state: it is over, or postal")
    @Problems("vote-open, with proposalId")
    public Response call(@PathParam("id") UUID meetingId, @NotNull CallItemRequest request) {
        chair.call(access.requireLeader(meetingId), request.subjectId());
        return Ok.privateNoStore(reads.view(meetingId));
    }

    @POST
    @Path("/votes")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "openMeetingVote",
            summary = "Opens the vote on an item or an amendment",
            description =
                    "Publishes it as a proposal, and freezes its electorate with the meeting's proxies. It is open for two hours, or until the chair closes it. A vote with heldAt takes only the tellers' sheet. While the subject's last vote has no outcome, the response has that vote.")
    @APIResponseSchema(value = FloorView.class, responseDescription = "The floor")
    @Problems("forbidden: you are not the chair; with heldAt, you are no officer")
    @Problems("meeting-state: it has ended, or is postal")
    @Problems("vote-open, with proposalId")
    @Problems("text-changed")
    @Problems("amendment-undecided")
    @Problems("amendment-decided")
    @Problems("item-voted")
    @Problems("vote-undecided")
    @Problems("no-second-round")
    @Problems("meeting-full")
    @Problems("space-closed")
    public Response open(@PathParam("id") UUID meetingId, @NotNull @Valid OpenVoteRequest request) {
        chair.open(
                request.heldAt() == null
                        ? access.requireChair(meetingId)
                        : access.requireOfficer(meetingId),
                access.userId(),
                request);
        return Ok.privateNoStore(reads.view(meetingId));
    }

    @POST
    @Path("/votes/{proposalId}/cancel")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "cancelMeetingVote",
            summary = "Cancels a vote that has no result yet",
            description =
                    "Its ballots are not counted. In a live meeting its item can be amended and opened anew.")
    @APIResponseSchema(value = FloorView.class, responseDescription = "The floor")
    @Problems("not-found: no such meeting or vote, or you may not see it")
    @Problems("forbidden: you are neither the chair nor an admin")
    @Problems("state-conflict: it has been counted")
    public Response cancel(
            @PathParam("id") UUID meetingId,
            @PathParam("proposalId") UUID proposalId,
            @NotNull CancelVoteRequest request) {
        cancellations.cancel(
                access.requireChairOrAdmin(meetingId),
                proposalId,
                access.userId(),
                OfficerText.required("reason", request.reason()));
        return Ok.privateNoStore(reads.view(meetingId));
    }

    @POST
    @Path("/extension")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "extendMeeting",
            summary = "Gives all votes of a postal meeting a later end")
    @APIResponseSchema(value = FloorView.class, responseDescription = "The floor")
    @Problems("forbidden: you are not the chair")
    @Problems("meeting-state: it is not postal, or its votes are not open")
    @Problems("state-conflict: a vote has just ended")
    public Response extend(
            @PathParam("id") UUID meetingId, @NotNull @Valid MeetingExtensionRequest request) {
        chair.extend(access.requireChair(meetingId), access.userId(), request.endsAt());
        return Ok.privateNoStore(reads.view(meetingId));
    }

    @POST
    @Path("/end")
    @Operation(
            operationId = "endMeeting",
            summary = "Ends the meeting",
            description =
                    "Until the minutes are finished, officers can still enter what happened on paper.")
    @APIResponseSchema(value = FloorView.class, responseDescription = "The floor")
    @Problems("meeting-state: it was called off")
    @Problems("vote-undecided: a postal vote has no outcome yet")
    @Problems("vote-open, with proposalId")
    public Response end(@PathParam("id") UUID meetingId) {
        chair.end(access.requireLeader(meetingId), access.userId());
        return Ok.privateNoStore(reads.view(meetingId));
    }

    @DELETE
    @Path("/end")
    @Operation(operationId = "resumeMeeting", summary = "Resumes a meeting that was ended")
    @APIResponseSchema(value = FloorView.class, responseDescription = "The floor")
    @Problems("meeting-state: its minutes are finished, or it was called off")
    @Problems("meeting-full")
    public Response resume(@PathParam("id") UUID meetingId) {
        chair.resume(access.requireLeader(meetingId), access.userId());
        return Ok.privateNoStore(reads.view(meetingId));
    }
}
