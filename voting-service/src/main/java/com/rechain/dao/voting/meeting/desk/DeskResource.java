package com.rechain.dao.voting.meeting.desk;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import com.rechain.dao.voting.meeting.access.MeetingFloorAccess;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP routes of a meeting's check-in desk: officers record arrivals, departures and proxies.
 */
@Path("/api/v1/meetings/{id}/floor")
@Tag(name = "meetings")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("not-found: no such meeting, or you may not see it")
public class DeskResource {
    private final MeetingFloorAccess access;
    private final MeetingFloors floors;
    private final AttendanceJournalService journal;
    private final DeskViews views;

    DeskResource(
            MeetingFloorAccess access,
            MeetingFloors floors,
            AttendanceJournalService journal,
            DeskViews views) {
        this.access = access;
        this.floors = floors;
        this.journal = journal;
        this.views = views;
    }

    /** The pending proxies and corrections that an officer confirms or discards. */
    public record ProxyConfirmationRequest(
            @NotNull @Size(min = 1, max = 1000) List<@NotNull @Min(1) Integer> numbers,
            @Schema(description = "Drops them instead. Their own author can do that too")
                    @Nullable Boolean discard) {}

    @GET
    @Path("/desk")
    @Operation(operationId = "getDesk", summary = "The members who are in, and all proxies")
    @APIResponseSchema(value = DeskView.class, responseDescription = "The desk")
    @Problems("forbidden: you are no officer, owner or admin")
    public Response desk(@PathParam("id") UUID meetingId) {
        access.requireOfficerOrAdmin(meetingId);
        return Ok.privateNoStore(views.desk(floors.read(meetingId).orElseThrow()));
    }

    @GET
    @Path("/journal")
    @Operation(
            operationId = "getJournal",
            summary = "All arrivals, departures and proxies of a meeting")
    @APIResponseSchema(value = JournalView.class, responseDescription = "The journal")
    @Problems("forbidden: you are no member")
    public Response journal(@PathParam("id") UUID meetingId) {
        access.requireMember(meetingId);
        return Ok.privateNoStore(JournalView.of(floors.read(meetingId).orElseThrow().desk()));
    }

    @POST
    @Path("/journal")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "enterInJournal",
            summary = "Checks a member in or out, enters or ends a proxy, or undoes an entry",
            description =
                    "Checking in ends the member's proxy. A proxy counts once a second officer has confirmed it, and then checks its giver out. A line with heldAt that would change the attendance or the proxies of a vote needs a second officer too: with mayWait it waits as a correction, and otherwise it is refused. An undo takes back all that one request or confirmation has entered about the member, and needs a second officer in the same way. A proxy that this had ended comes back, unless it no longer fits. Repeating a request changes nothing.")
    @APIResponseSchema(value = DeskView.class, responseDescription = "The desk")
    @Problems("forbidden: you are no officer, or only its author can undo the entry")
    @Problems("second-officer-needed: the line would change a vote, and mayWait is missing")
    @Problems("meeting-state: it is over or postal, or has ended and heldAt is missing")
    @Problems("proxy-limit, with limit")
    @Problems("proxy-chain, with held if the giver holds proxies")
    @Problems("proxy-changed: the entry to undo has waited, and later ones follow it")
    @Problems("journal-full")
    public Response enter(@PathParam("id") UUID meetingId, @NotNull @Valid JournalRequest request) {
        return Ok.privateNoStore(
                views.desk(
                        journal.enter(access.requireOfficer(meetingId), access.userId(), request)));
    }

    @POST
    @Path("/confirmations")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "confirmProxies",
            summary = "Confirms proxies and corrections that another officer has entered",
            description = "Confirms all of them, or none.")
    @APIResponseSchema(value = DeskView.class, responseDescription = "The desk")
    @Problems("forbidden: you are no officer")
    @Problems("second-officer-needed: you have entered one of them")
    @Problems("meeting-state: it is over")
    @Problems("proxy-changed")
    @Problems("proxy-chain, with held if the giver holds proxies")
    @Problems("proxy-limit, with limit")
    @Problems("journal-full")
    public Response confirm(
            @PathParam("id") UUID meetingId, @NotNull @Valid ProxyConfirmationRequest request) {
        MeetingFloorState floor = access.requireOfficer(meetingId);
        return Ok.privateNoStore(
                views.desk(
                        Boolean.TRUE.equals(request.discard())
                                ? journal.discard(floor, access.userId(), request.numbers())
                                : journal.confirm(floor, access.userId(), request.numbers())));
    }
}
