package com.rechain.dao.voting.meeting.floor;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.voting.meeting.access.MeetingFloorAccess;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Serves a meeting's live state (its floor): the current item, the votes and the attendance. */
@Path("/api/v1/meetings/{id}/floor")
@Tag(name = "meetings")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("not-found: no such meeting, or you may not see it")
public class FloorResource {
    private final MeetingFloorAccess access;
    private final MeetingFloorReads reads;

    /** Coalesces polls, so that all clients share one connection if the venue blocks streams. */
    private final LoadingCache<UUID, CoalescedRead<FloorView>> polls;

    FloorResource(MeetingFloorAccess access, MeetingFloorReads reads) {
        this.access = access;
        this.reads = reads;
        polls =
                Caffeine.newBuilder()
                        .executor(Runnable::run)
                        .weakValues()
                        .build(id -> new CoalescedRead<>(() -> reads.view(id)));
    }

    /** The voters who are checked in and have not voted. */
    public record MissingVoters(List<UUID> memberIds) {}

    @GET
    @Operation(
            operationId = "getFloor",
            summary = "The current item, the votes and the attendance of a meeting",
            description = "To follow a meeting, use its stream.")
    @APIResponseSchema(value = FloorView.class, responseDescription = "The floor")
    public Response floor(@PathParam("id") UUID meetingId) {
        return Ok.privateNoStore(polls.get(access.requireReader(meetingId).id()).get());
    }

    @GET
    @Path("/missing")
    @Authenticated
    @Operation(
            operationId = "getMissingVoters",
            summary = "The members who are in and have no ballot in the current vote")
    @APIResponseSchema(value = MissingVoters.class, responseDescription = "The members")
    @Problems("forbidden: you are no officer, owner or admin")
    public Response missing(@PathParam("id") UUID meetingId) {
        return Ok.privateNoStore(
                new MissingVoters(
                        reads.missingVoters(access.requireOfficerOrAdmin(meetingId).id())));
    }
}
