package com.rechain.dao.voting.meeting.record;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.openapi.FileResponse;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.counting.archive.ArchiveResponses;
import com.rechain.dao.voting.counting.archive.auditor.AuditAccess;
import com.rechain.dao.voting.counting.archive.auditor.AuditDataClient;
import com.rechain.dao.voting.counting.archive.auditor.AuditedName;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.Min;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes by which an auditor's link reads a finished meeting. */
@Path("/api/v1/auditor-link/meetings/{id}")
@Tag(name = "meetings")
@RunOnVirtualThread
@Problems("not-found: the link has ended, or does not cover this meeting")
@Problems("unavailable: repeat the request after Retry-After")
public class AuditedMeetingResource {
    private final AuditAccess access;
    private final AuditDataClient people;
    private final MeetingRecordService records;
    private final MeetingArchives archives;
    private final ObjectMapper json;

    AuditedMeetingResource(
            AuditAccess access,
            AuditDataClient people,
            MeetingRecordService records,
            MeetingArchives archives,
            ObjectMapper json) {
        this.access = access;
        this.people = people;
        this.records = records;
        this.archives = archives;
        this.json = json;
    }

    /** The facts of the minutes of a meeting. */
    @Schema(name = "AuditedMeetingMinutes")
    record MinutesView(
            @Schema(
                            implementation = Object.class,
                            type = SchemaType.OBJECT,
                            description = "As GET /meetings/{id} has it, without how to join")
                    ObjectNode meeting,
            MeetingRecord record,
            @Schema(
                            implementation = Object.class,
                            type = SchemaType.OBJECT,
                            description =
                                    "As GET /spaces/{idOrSlug}/meetings/{meetingId}/letter-codes has it")
                    ObjectNode letterCodes,
            List<AuditedName> names,
            @Schema(description = "Of a second meeting: the start of the first")
                    @Nullable Instant firstMeetingAt) {}

    @GET
    @Path("/minutes")
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "getAuditedMeetingMinutes",
            summary = "The facts for the minutes of a meeting",
            description = "The journal is in the archive.")
    @APIResponseSchema(value = MinutesView.class, responseDescription = "The facts")
    public Response minutes(
            @HeaderParam(AuditAccess.HEADER)
                    @Parameter(description = AuditAccess.SECRET_DESCRIPTION)
                    @Nullable String secret,
            @PathParam("id") UUID meetingId) {
        MeetingFloorState floor = access.meeting(secret, meetingId);
        ObjectNode meeting = json.valueToTree(floor.meeting());
        meeting.withObjectProperty("details").putNull("joining");
        MeetingRecord record = records.collect(floor);
        return Ok.privateNoStore(
                new MinutesView(
                        meeting,
                        record,
                        people.letterCodes(floor.meeting()),
                        people.namedIn(
                                floor.meeting().spaceId(),
                                meeting,
                                json.valueToTree(record),
                                json.valueToTree(floor.journal().lines())),
                        records.firstMeetingAt(floor.meeting())));
    }

    @GET
    @Path("/archive")
    @Operation(
            operationId = "exportAuditedMeetingArchive",
            summary = "The archive of a meeting, for an auditor")
    @FileResponse(description = "The archive", mediaTypes = ArchiveResponses.ZIP)
    public Response archive(
            @HeaderParam(AuditAccess.HEADER)
                    @Parameter(description = AuditAccess.SECRET_DESCRIPTION)
                    @Nullable String secret,
            @PathParam("id") UUID meetingId,
            @QueryParam("since")
                    @Parameter(description = "The size of an earlier checkpoint")
                    @Min(0)
                    @Nullable Long since) {
        return archives.download(access.meeting(secret, meetingId), since == null ? 0 : since);
    }
}
