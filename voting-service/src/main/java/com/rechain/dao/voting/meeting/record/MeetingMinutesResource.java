package com.rechain.dao.voting.meeting.record;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import com.rechain.dao.voting.counting.archive.auditor.AuditDataClient;
import com.rechain.dao.voting.counting.archive.auditor.AuditView;
import com.rechain.dao.voting.counting.archive.auditor.AuditedName;
import com.rechain.dao.voting.meeting.access.MeetingFloorAccess;
import com.rechain.dao.voting.secret.decryption.SecretVoteView.KeyHolder;
import com.rechain.dao.voting.secret.decryption.SecretVotes;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Serves the facts for a meeting's minutes to members, including those with only its link. */
@Path("/api/v1/meetings/{id}/floor/minutes")
@Tag(name = "meetings")
@Authenticated
@RunOnVirtualThread
public class MeetingMinutesResource {
    private final MeetingFloorAccess access;
    private final MeetingFloors floors;
    private final MeetingRecordService records;
    private final BallotBoxes boxes;
    private final SecretVotes secretVotes;
    private final AuditDataClient people;
    private final ObjectMapper json;

    MeetingMinutesResource(
            MeetingFloorAccess access,
            MeetingFloors floors,
            MeetingRecordService records,
            BallotBoxes boxes,
            SecretVotes secretVotes,
            AuditDataClient people,
            ObjectMapper json) {
        this.access = access;
        this.floors = floors;
        this.records = records;
        this.boxes = boxes;
        this.secretVotes = secretVotes;
        this.people = people;
        this.json = json;
    }

    /** The facts for the minutes that are not in the meeting, its journal or its results. */
    @Schema(name = "MeetingMinutesFacts")
    @JsonInclude(JsonInclude.Include.ALWAYS)
    record FactsView(
            MeetingRecord record,
            AuditView.Space space,
            @Schema(description = "Of a second meeting: the start of the first")
                    @Nullable Instant firstMeetingAt,
            @Schema(
                            implementation = Object.class,
                            type = SchemaType.OBJECT,
                            description =
                                    "As GET /spaces/{idOrSlug}/meetings/{meetingId}/letter-codes has it. Empty for a rehearsal")
                    ObjectNode letterCodes,
            @Schema(description = "By the ids of the secret votes")
                    Map<UUID, List<KeyHolder>> trustees,
            @Schema(description = "Of all people in the meeting, its journal and these facts")
                    List<AuditedName> names) {}

    @GET
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "getMeetingMinutesFacts",
            summary = "The record of a meeting with the names that its minutes state",
            description = "The link to the meeting may read it too. It has no ballots.")
    @APIResponseSchema(value = FactsView.class, responseDescription = "The facts")
    @Problems("forbidden: you are no member")
    @Problems("not-found: no such meeting, or you may not see it")
    @Problems("unavailable: repeat the request after Retry-After")
    public Response facts(@PathParam("id") UUID meetingId) {
        MeetingFloorState floor = floors.read(access.requireMember(meetingId).id()).orElseThrow();
        Meeting meeting = floor.meeting();
        MeetingRecord record = records.collect(floor);
        Map<UUID, List<KeyHolder>> trustees =
                meeting.votes().stream()
                        .flatMap(vote -> boxes.find(vote.proposalId()).stream())
                        .collect(Collectors.toMap(Box::proposalId, secretVotes::keyHolders));
        trustees.values().removeIf(List::isEmpty);
        return Ok.privateNoStore(
                new FactsView(
                        record,
                        people.space(meeting.spaceId()),
                        records.firstMeetingAt(meeting),
                        meeting.isRehearsal()
                                ? json.createObjectNode()
                                : people.letterCodes(meeting),
                        trustees,
                        people.namedIn(
                                meeting.spaceId(),
                                json.valueToTree(meeting),
                                json.valueToTree(record),
                                json.valueToTree(floor.journal().lines()),
                                json.valueToTree(trustees))));
    }
}
