package com.rechain.dao.proposal.meeting.plan;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.space.PublishingFacts;
import com.rechain.dao.platform.http.Created;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.storage.idempotency.IdempotentRequest;
import com.rechain.dao.proposal.meeting.MeetingLifecycle;
import com.rechain.dao.proposal.meeting.MeetingRefusals;
import com.rechain.dao.proposal.meeting.MeetingRouteSteps;
import com.rechain.dao.proposal.meeting.MeetingRouteSteps.AdmittedCall;
import com.rechain.dao.proposal.meeting.vote.MeetingVoteService;
import com.rechain.dao.proposal.proposal.api.IfMatch;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes by which admins draft a meeting and send its notice (the invitation). */
@Path(MeetingRouteSteps.PATH)
@Tag(name = "meetings")
@Produces(MediaType.APPLICATION_JSON)
@Authenticated
@RunOnVirtualThread
@Problems({"forbidden", "not-found", "membership-unknown"})
public class PlanResource {

    private final MeetingDraftService plans;
    private final MeetingLifecycle meetings;
    private final MeetingRouteSteps calls;
    private final MeetingVoteService votes;

    PlanResource(
            MeetingDraftService plans,
            MeetingLifecycle meetings,
            MeetingRouteSteps calls,
            MeetingVoteService votes) {
        this.votes = votes;
        this.plans = plans;
        this.meetings = meetings;
        this.calls = calls;
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "createMeeting",
            summary = "Creates the draft of a meeting",
            description = "For admins. Only they see it until its notice is sent.")
    @APIResponseSchema(
            value = Meeting.class,
            responseCode = "201",
            responseDescription = "The draft")
    @Problems("token-space: a token community has no meetings")
    @Problems({"meeting-full", "space-closed", "space-limit-reached", "idempotency-key-reused"})
    public Response create(
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key, MeetingRequest request) {
        UUID spaceId = MeetingRefusals.required("spaceId", request.spaceId());
        Meeting draft = plans.check(spaceId, request, calls.member(spaceId));
        return calls.once(
                spaceId,
                key,
                "POST meetings",
                request,
                () ->
                        Created.at(MeetingRouteSteps.PATH + "/" + draft.id())
                                .header(HttpHeaders.ETAG, MeetingRouteSteps.etag(draft))
                                .entity(meetings.create(draft))
                                .build());
    }

    @PUT
    @Path("/{id}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "replaceMeeting",
            summary = "Replaces the content of a draft meeting",
            description = "For admins. Its items get new ids. If-Match is optional.")
    @APIResponseSchema(value = Meeting.class, responseDescription = "The meeting")
    @Problems({"meeting-state", "meeting-full", "space-closed", "precondition-failed"})
    public Response replace(
            @PathParam("id") UUID id,
            @HeaderParam(HttpHeaders.IF_MATCH) @Nullable String ifMatch,
            MeetingRequest request) {
        AdmittedCall call = calls.admit(id);
        return MeetingRouteSteps.ok(
                plans.replace(
                        id,
                        plans.check(call.meeting().spaceId(), request, call.by()),
                        new IfMatch(ifMatch)));
    }

    @DELETE
    @Path("/{id}")
    @Operation(
            operationId = "discardMeeting",
            summary = "Deletes a draft meeting or a rehearsal",
            description = "For admins. The chair and the secretary can delete a rehearsal too.")
    @APIResponse(responseCode = "204", description = "It was deleted")
    @Problems("meeting-state: the notice is sent; call the meeting off instead")
    public Response discard(@PathParam("id") UUID id) {
        AdmittedCall call = calls.admit(id);
        if (call.meeting().isRehearsal()) {
            call.by().requireLeaderOrAdmin(call.meeting());
            votes.endRehearsal(call.meeting(), call.by().id());
        } else {
            call.by().requireAdmin();
            meetings.discard(id);
        }
        return Response.noContent().build();
    }

    @POST
    @Path("/{id}/notice")
    @Operation(
            operationId = "sendNotice",
            summary = "Sends the notice of a meeting",
            description =
                    "For admins. It completes the rules of all items and locks the agenda. A postal meeting publishes all its votes. If-Match is optional.")
    @APIResponseSchema(value = Meeting.class, responseDescription = "The meeting")
    @Problems("malformed-request: an officer is no longer a member")
    @Problems({"meeting-state", "schedule-passed", "default-rules-unfit", "weights-do-not-fit"})
    @Problems({"too-heavy-for-secret", "space-closed", "space-limit-reached"})
    @Problems({"precondition-failed", "idempotency-key-reused"})
    public Response notice(
            @PathParam("id") UUID id,
            @HeaderParam(HttpHeaders.IF_MATCH) @Nullable String ifMatch,
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key) {
        AdmittedCall call = calls.admit(id);
        call.by().requireAdmin();
        PublishingFacts space = plans.prepareNotice(call.meeting(), call.by());
        return calls.once(
                id,
                key,
                "POST notice",
                null,
                () ->
                        MeetingRouteSteps.ok(
                                plans.notice(id, new IfMatch(ifMatch), space, call.by())));
    }
}
