package com.rechain.dao.voting.meeting.record;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.FileResponse;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import com.rechain.dao.voting.counting.archive.ArchiveResponses;
import com.rechain.dao.voting.meeting.access.MeetingFloorAccess;
import com.rechain.dao.voting.meeting.request.OfficerText;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes to a meeting's minutes and to its archive. */
@Path("/api/v1/meetings/{id}/floor")
@Tag(name = "meetings")
@RunOnVirtualThread
@Problems("not-found: no such meeting, or you may not see it")
public class MeetingRecordResource {

    private final MeetingFloorAccess access;
    private final MeetingFloors floors;
    private final MinutesLifecycle minutes;
    private final MeetingRecordService records;
    private final MeetingArchives archives;

    MeetingRecordResource(
            MeetingFloorAccess access,
            MeetingFloors floors,
            MinutesLifecycle minutes,
            MeetingRecordService records,
            MeetingArchives archives) {
        this.access = access;
        this.floors = floors;
        this.minutes = minutes;
        this.records = records;
        this.archives = archives;
    }

    @GET
    @Path("/record")
    @Authenticated
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "getMeetingRecord",
            summary = "How the votes of a meeting were held, for its minutes",
            description =
                    "Attendance, exclusions and paper of each vote, and the weights of those who attended.")
    @APIResponseSchema(value = MeetingRecord.class, responseDescription = "The record")
    @Problems("forbidden: you are no member")
    public Response record(@PathParam("id") UUID meetingId) {
        return Ok.privateNoStore(
                records.collect(floors.read(access.requireMember(meetingId).id()).orElseThrow()));
    }

    @POST
    @Path("/finish")
    @Authenticated
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "finishMeeting",
            summary = "Finishes the minutes",
            description =
                    "The public log commits to the journal and the notes, and members get the results by mail. Afterwards only addenda can be entered.")
    @APIResponseSchema(value = MeetingRecord.class, responseDescription = "The record")
    @Problems("forbidden: you are neither chair nor secretary")
    @Problems({"vote-undecided: a vote has no outcome yet", "meeting-state: it was called off"})
    public Response finish(@PathParam("id") UUID meetingId) {
        return Ok.privateNoStore(
                records.collect(minutes.finish(access.requireLeader(meetingId), access.userId())));
    }

    /** A text for the finished minutes. */
    @Schema(requiredProperties = "text")
    public record AddendumRequest(
            @Schema(minLength = 1, maxLength = OfficerText.MAX_LENGTH) @Nullable String text) {}

    @POST
    @Path("/addenda")
    @Authenticated
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "addAddendum",
            summary = "Adds an addendum to the finished minutes",
            description =
                    "It changes no result. Members get it by mail, and the public log commits to it.")
    @APIResponseSchema(value = MeetingRecord.class, responseDescription = "The record")
    @Problems("forbidden: you are neither chair nor secretary")
    @Problems({"meeting-state: the minutes are not finished", "meeting-full"})
    public Response add(@PathParam("id") UUID meetingId, @NotNull AddendumRequest request) {
        return Ok.privateNoStore(
                records.collect(
                        minutes.addAddendum(
                                access.requireLeader(meetingId),
                                access.userId(),
                                OfficerText.required("text", request.text()))));
    }

    @GET
    @Path("/archive")
    @Operation(
            operationId = "exportMeetingArchive",
            summary = "All that is needed to verify a meeting, as one file",
            description =
                    "Its records from the notice to the minutes, the journal, the notes and the archive of each vote. `./dao verify` checks it. docs/formats/meeting.md describes it.")
    @FileResponse(description = "The archive", mediaTypes = ArchiveResponses.ZIP)
    @Problems("meeting-state: the minutes are not finished, or it is a rehearsal")
    @Problems(
            "unavailable: the minutes are not in the log yet; repeat the request after Retry-After")
    public Response archive(
            @PathParam("id") UUID meetingId,
            @QueryParam("since")
                    @Parameter(
                            description =
                                    "The size of an earlier checkpoint. The archive then proves that the log continues it.")
                    @Min(0)
                    @Nullable Long since) {
        MeetingFloorState floor = floors.read(access.requireReader(meetingId).id()).orElseThrow();
        Meeting meeting = floor.meeting();
        if (meeting.isRehearsal()) {
            throw floor.refusal("A rehearsal has no archive.");
        }
        if (minutes.ensureSealed(meeting).isEmpty()) {
            return ProblemResponses.of(
                    VotingProblem.MEETING_STATE
                            .with("A meeting has its archive once its minutes are finished.")
                            .and("state", meeting.state()));
        }
        return archives.download(floor, since == null ? 0 : since);
    }
}
