package com.rechain.dao.proposal.meeting.conduct;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingOfficers;
import com.rechain.dao.platform.domain.space.PublishingFacts;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.storage.idempotency.IdempotentRequest;
import com.rechain.dao.proposal.meeting.MeetingRefusals;
import com.rechain.dao.proposal.meeting.MeetingRouteSteps;
import com.rechain.dao.proposal.meeting.MeetingRouteSteps.AdmittedCall;
import com.rechain.dao.proposal.meeting.Participant;
import com.rechain.dao.proposal.meeting.plan.MeetingItemRequest;
import com.rechain.dao.proposal.meeting.plan.MeetingOfficersRequest;
import com.rechain.dao.proposal.meeting.plan.PlanningClient;
import com.rechain.dao.proposal.meeting.vote.MeetingVoteService;
import com.rechain.dao.proposal.proposal.lifecycle.stopping.StopRequest;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes that appoint a meeting's officers, add items, write notes, and cancel it. */
@Path(MeetingRouteSteps.PATH)
@Tag(name = "meetings")
@Produces(MediaType.APPLICATION_JSON)
@Authenticated
@RunOnVirtualThread
@Problems({"forbidden", "not-found", "membership-unknown"})
public class ConductResource {

    private final MeetingRouteSteps calls;
    private final PlanningClient users;
    private final MeetingVoteService votes;

    ConductResource(MeetingRouteSteps calls, PlanningClient users, MeetingVoteService votes) {
        this.calls = calls;
        this.users = users;
        this.votes = votes;
    }

    @PUT
    @Path("/{id}/officers")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "appointOfficers",
            summary = "Replaces the officers of a meeting",
            description =
                    "For the chair and admins, from the notice until the minutes are finished. The public log records it. If-Match is optional.")
    @APIResponseSchema(value = Meeting.class, responseDescription = "The meeting")
    @Problems({"meeting-state", "precondition-failed"})
    public Response appoint(
            @PathParam("id") UUID id,
            @HeaderParam(HttpHeaders.IF_MATCH) @Nullable String ifMatch,
            MeetingOfficersRequest request) {
        AdmittedCall call = calls.admit(id);
        Meeting meeting = call.meeting();
        call.by().requireChairOrAdmin(meeting);
        MeetingOfficers officers = request.officers(call.by().id());
        MeetingRefusals.requireValid(
                users.officerErrors(meeting.spaceId(), officers, meeting.details().paper()));
        return calls.change(
                id, ifMatch, change -> new OfficerActions(change, call.by()).appoint(officers));
    }

    @POST
    @Path("/{id}/items")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "addMeetingItem",
            summary = "Adds an item that is not in the notice",
            description =
                    "For the chair and the secretary. It becomes the last item. A postal meeting takes none.")
    @APIResponseSchema(value = Meeting.class, responseDescription = "The meeting")
    @Problems({"meeting-state", "meeting-full", "default-rules-unfit", "weights-do-not-fit"})
    @Problems({"too-heavy-for-secret", "space-closed", "idempotency-key-reused"})
    public Response add(
            @PathParam("id") UUID id,
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key,
            MeetingItemRequest request) {
        AdmittedCall call = calls.admit(id);
        MeetingRefusals.requireValid(
                users.exclusionErrors(call.meeting().spaceId(), List.of(request), _ -> ""));
        PublishingFacts space = users.facts(call.meeting().spaceId(), call.by().id());
        return calls.once(
                id,
                key,
                "POST items",
                request,
                () ->
                        calls.change(
                                id,
                                change ->
                                        new OfficerActions(change, call.by())
                                                .addItem(request, space)));
    }

    @PATCH
    @Path("/{id}/notes")
    @Consumes({MediaType.APPLICATION_JSON, "application/merge-patch+json"})
    @Operation(
            operationId = "writeMeetingNotes",
            summary = "Writes notes and declarations for the minutes",
            description =
                    "For the chair and the secretary, until the minutes are finished. All who see the meeting can read them. Send `replaces` or If-Match, so that you overwrite no text that you have not read.")
    @APIResponseSchema(value = Meeting.class, responseDescription = "The meeting")
    @Problems({"meeting-state", "space-closed", "text-changed", "precondition-failed"})
    public Response write(
            @PathParam("id") UUID id,
            @HeaderParam(HttpHeaders.IF_MATCH) @Nullable String ifMatch,
            MeetingNotesRequest request) {
        Participant by = calls.admitToOpen(id).by();
        return calls.change(
                id, ifMatch, change -> new OfficerActions(change, by).writeNotes(request));
    }

    @POST
    @Path("/{id}/cancel")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "cancelMeeting",
            summary = "Calls a meeting off",
            description =
                    "For the chair and admins, until a vote has decided something. A postal meeting can be called off until its end, which cancels its votes.")
    @APIResponseSchema(value = Meeting.class, responseDescription = "The meeting")
    @Problems({"meeting-state", "item-voted"})
    public Response cancel(@PathParam("id") UUID id, StopRequest request) {
        AdmittedCall call = calls.admit(id);
        call.by().requireChairOrAdmin(call.meeting());
        return MeetingRouteSteps.ok(
                votes.callOff(call.meeting(), MeetingRefusals.reason(request.reason()), call.by()));
    }
}
