package com.rechain.dao.voting.meeting.desk;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import com.rechain.dao.voting.meeting.access.MeetingFloorAccess;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP routes by which members check in to a meeting, leave it, and give a proxy. A caller with
 * only the meeting's mailed link may use them too.
 */
@Path("/api/v1/meetings/{id}/floor/me")
@Tag(name = "meetings")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("forbidden: you are no member")
@Problems("not-found: no such meeting, or you may not see it")
public class MyFloorResource {
    private final MeetingFloorAccess access;
    private final MeetingFloors floors;
    private final AttendanceJournalService journal;
    private final DeskViews views;

    MyFloorResource(
            MeetingFloorAccess access,
            MeetingFloors floors,
            AttendanceJournalService journal,
            DeskViews views) {
        this.access = access;
        this.floors = floors;
        this.journal = journal;
        this.views = views;
    }

    /** The member who will hold the caller's proxy. */
    public record ProxyRequest(@NotNull UUID holderId) {}

    @GET
    @Operation(
            operationId = "getMyFloor",
            summary = "My presence, and the proxies that I have given or hold")
    @APIResponseSchema(value = MyFloorView.class, responseDescription = "My state")
    public Response mine(@PathParam("id") UUID meetingId) {
        access.requireMember(meetingId);
        return response(floors.read(meetingId).orElseThrow());
    }

    @PUT
    @Path("/presence")
    @Operation(
            operationId = "joinMeeting",
            summary = "Checks me in",
            description = "It ends my proxy for later votes.")
    @APIResponseSchema(value = MyFloorView.class, responseDescription = "My state")
    @Problems("join-closed")
    @Problems("journal-full")
    public Response join(@PathParam("id") UUID meetingId) {
        return response(journal.join(access.requireMember(meetingId), access.userId()));
    }

    @DELETE
    @Path("/presence")
    @Operation(
            operationId = "leaveMeeting",
            summary = "Checks me out",
            description = "My ballots still count.")
    @APIResponseSchema(value = MyFloorView.class, responseDescription = "My state")
    @Problems("meeting-state: it has ended, or is postal")
    @Problems("journal-full")
    public Response leave(@PathParam("id") UUID meetingId) {
        return enter(meetingId, JournalKind.OUT, null);
    }

    @PUT
    @Path("/proxy")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "giveMeetingProxy",
            summary = "Gives my proxy to another member",
            description =
                    "It counts from the next vote on, replaces an earlier one, and checks me out.")
    @APIResponseSchema(value = MyFloorView.class, responseDescription = "My state")
    @Problems("meeting-state: it has ended, or is postal and has begun")
    @Problems("proxy-limit, with limit")
    @Problems("proxy-chain, with held if you hold proxies")
    @Problems("journal-full")
    public Response giveProxy(
            @PathParam("id") UUID meetingId, @NotNull @Valid ProxyRequest request) {
        return enter(meetingId, JournalKind.PROXY, request.holderId());
    }

    @DELETE
    @Path("/proxy")
    @Operation(operationId = "endMeetingProxy", summary = "Ends my proxy for later votes")
    @APIResponseSchema(value = MyFloorView.class, responseDescription = "My state")
    @Problems("meeting-state: it has ended, or is postal and has begun")
    @Problems("journal-full")
    public Response endProxy(@PathParam("id") UUID meetingId) {
        return enter(meetingId, JournalKind.PROXY_ENDED, null);
    }

    private Response enter(UUID meetingId, JournalKind kind, @Nullable UUID holderId) {
        UUID memberId = access.userId();
        return response(
                journal.enter(
                        access.requireMember(meetingId),
                        memberId,
                        new JournalRequest(kind, memberId, holderId, null, null, null)));
    }

    private Response response(MeetingFloorState floor) {
        return Ok.privateNoStore(views.mine(floor, access.userId()));
    }
}
