package com.rechain.dao.voting.meeting.chair;

import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.access.BoxAccess;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.box.space.SpaceRoles;
import com.rechain.dao.voting.meeting.access.MeetingFloorAccess;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP routes that move the end of a vote. Outside a meeting, owners and admins are its chair.
 */
@Path("/api/v1")
@Tag(name = "votes")
@Authenticated
@Consumes(MediaType.APPLICATION_JSON)
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems(
        "forbidden: you are not the chair of its meeting; without a meeting, you are no owner or admin")
@Problems("not-found: no such proposal, or you are no member of its space")
@Problems("state-conflict: the vote is not open, or lacks the rule")
@Problems("meeting-state: its meeting is postal")
public class VoteEndResource {
    private final BoxAccess boxes;
    private final MeetingFloorAccess access;
    private final SpaceRoles roles;
    private final VoteEndService ends;

    VoteEndResource(
            BoxAccess boxes, MeetingFloorAccess access, SpaceRoles roles, VoteEndService ends) {
        this.boxes = boxes;
        this.access = access;
        this.roles = roles;
        this.ends = ends;
    }

    /** How the chair closes a vote. */
    public record CloseVoteRequest(
            @Schema(
                            description =
                                    "The time that is left. It is at least 5 seconds, and 20 in a secret vote")
                    @Min(0)
                    @Max(3600)
                    @Nullable Integer seconds,
            @Schema(
                            description =
                                    "Whether the tellers' sheet follows. If not, it is waived in your name, unless it has had rows")
                    @Nullable Boolean paper) {}

    /** A later end for a vote. */
    public record ExtendVoteRequest(
            @Schema(
                            description =
                                    "If it is missing: the published end, but at least two hours from now")
                    @Nullable Instant endsAt) {}

    @POST
    @Path("/proposals/{id}/close")
    @Operation(
            operationId = "closeVote",
            summary = "Ends a vote in a few seconds",
            description =
                    "For votes with the rule ending.chair. It never makes the end later. The move goes into the public log.")
    @APIResponseSchema(value = VoteEndService.VoteEnd.class, responseDescription = "The new end")
    public Response close(
            @PathParam("id") UUID proposalId, @NotNull @Valid CloseVoteRequest request) {
        return Ok.privateNoStore(
                ends.close(
                        requireChairedBox(proposalId),
                        access.userId(),
                        Objects.requireNonNullElse(request.seconds(), 0),
                        Boolean.TRUE.equals(request.paper())));
    }

    @POST
    @Path("/proposals/{id}/extension")
    @Operation(
            operationId = "extendVote",
            summary = "Gives an open vote a later end",
            description =
                    "For votes with the rule ending.chair. It also undoes a close before its end. The move goes into the public log.")
    @APIResponseSchema(value = VoteEndService.VoteEnd.class, responseDescription = "The new end")
    public Response extend(@PathParam("id") UUID proposalId, @NotNull ExtendVoteRequest request) {
        Box box = requireChairedBox(proposalId);
        Instant endsAt = request.endsAt();
        return Ok.privateNoStore(
                endsAt == null
                        ? ends.keepOpen(box, access.userId())
                        : ends.extend(box, access.userId(), endsAt));
    }

    private Box requireChairedBox(UUID proposalId) {
        Box box =
                boxes.find(proposalId, Optional.of(access.userId()))
                        .orElseThrow(() ->
                                PlatformProblem.NOT_FOUND.exception("There is no such proposal."));
        MeetingPart part = box.meeting();
        if (part == null) {
            roles.requireRole(
                    box.spaceId(),
                    access.userId(),
                    SpaceRole.ADMIN,
                    "Only owners and admins close or extend a vote.");

        } else {
            MeetingFloorState floor = access.requireChair(part.meetingId());
            if (floor.isPostal()) {
                throw floor.refusal(
                        "The votes of a postal meeting end together, and never early. Extend the meeting instead.");
            }
        }
        return box;
    }
}
