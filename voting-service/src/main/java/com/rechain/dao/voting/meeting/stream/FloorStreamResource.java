package com.rechain.dao.voting.meeting.stream;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.voting.meeting.access.MeetingFloorAccess;
import com.rechain.dao.voting.meeting.floor.FloorView;
import com.rechain.dao.voting.overview.stream.StreamOpener;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.ext.web.RoutingContext;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Streams the state of a meeting over HTTP. */
@Path("/api/v1/meetings/{id}/floor/stream")
@Tag(name = "meetings")
@RunOnVirtualThread
public class FloorStreamResource {
    private final MeetingFloorAccess access;
    private final LiveMeetingFeeds floors;
    private final MeetingFloorEvents events;
    private final StreamOpener streams;
    private final CurrentCaller caller;

    FloorStreamResource(
            MeetingFloorAccess access,
            LiveMeetingFeeds floors,
            MeetingFloorEvents events,
            StreamOpener streams,
            CurrentCaller caller) {
        this.access = access;
        this.floors = floors;
        this.events = events;
        this.streams = streams;
        this.caller = caller;
    }

    @GET
    @Produces(MediaType.SERVER_SENT_EVENTS)
    @Operation(
            operationId = "streamFloor",
            summary = "Follow a meeting",
            description =
                    "Server-sent events, each with the whole floor. The first one comes at once, and so does every act of the chair. Counts come at most once a second. The stream ends after the state FINISHED or CANCELED. If it ends earlier, connect again after the time in the field retry.")
    @APIResponse(
            responseCode = "200",
            description = "The stream",
            content =
                    @Content(
                            mediaType = MediaType.SERVER_SENT_EVENTS,
                            schema = @Schema(implementation = FloorView.class)))
    @Problems("not-found: no such meeting, or you may not see it")
    @Problems("too-many-requests: you have too many streams open")
    @Problems("unavailable: there are too many streams; try again after Retry-After")
    public Response stream(@PathParam("id") UUID meetingId, @Context RoutingContext request) {
        MeetingFloorEvents.FloorSnapshot first =
                floors.newest(access.requireReader(meetingId).id());
        return streams.respond(
                floors.after(first), request, caller.find(), events.encode(first), "");
    }
}
