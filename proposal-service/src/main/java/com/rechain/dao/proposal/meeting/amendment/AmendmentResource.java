package com.rechain.dao.proposal.meeting.amendment;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.member.Memberships;
import com.rechain.dao.platform.domain.space.Membership;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.storage.idempotency.IdempotentRequest;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.comment.discussion.Discussions;
import com.rechain.dao.proposal.meeting.MeetingRefusals;
import com.rechain.dao.proposal.meeting.MeetingRouteSteps;
import com.rechain.dao.proposal.meeting.MeetingRouteSteps.AdmittedCall;
import com.rechain.dao.proposal.meeting.Participant;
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
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes for proposing amendments and deciding on them. */
@Path(MeetingRouteSteps.PATH)
@Tag(name = "meetings")
@Produces(MediaType.APPLICATION_JSON)
@Authenticated
@RunOnVirtualThread
@Problems({"forbidden", "not-found", "membership-unknown"})
public class AmendmentResource {

    private final MeetingRouteSteps calls;
    private final Discussions discussions;
    private final Memberships members;

    AmendmentResource(MeetingRouteSteps calls, Discussions discussions, Memberships members) {
        this.calls = calls;
        this.discussions = discussions;
        this.members = members;
    }

    @POST
    @Path("/{id}/amendments")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "proposeAmendment",
            summary = "Proposes a new text for an item",
            description =
                    "For members, from the notice until the item is put to the vote. It becomes the item's last amendment.")
    @APIResponseSchema(value = Meeting.class, responseDescription = "The meeting")
    @Problems({"forbidden", "muted", "meeting-state", "text-changed", "item-voted"})
    @Problems({"too-many-amendments", "meeting-full", "space-closed", "idempotency-key-reused"})
    public Response propose(
            @PathParam("id") UUID id,
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key,
            AmendmentRequest request) {
        AdmittedCall call = admitWriter(id);
        if (request.moverId() != null && call.by().leads(call.meeting())) {
            requireMember(call.meeting().spaceId(), request.moverId());
        }
        return calls.once(
                id,
                key,
                "POST amendments",
                request,
                () ->
                        calls.change(
                                id, change -> new Amendments(change).propose(request, call.by())));
    }

    @PUT
    @Path("/{id}/amendments/{amendmentId}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "rewordAmendment",
            summary = "Rewords an amendment",
            description =
                    "For its mover, the chair and the secretary. The chair must admit it anew.")
    @APIResponseSchema(value = Meeting.class, responseDescription = "The meeting")
    @Problems({"forbidden", "muted", "meeting-state", "text-changed", "amendment-decided"})
    @Problems({"meeting-full", "space-closed", "precondition-failed"})
    public Response reword(
            @PathParam("id") UUID id,
            @PathParam("amendmentId") UUID amendmentId,
            @HeaderParam(HttpHeaders.IF_MATCH) @Nullable String ifMatch,
            AmendmentRequest request) {
        Participant by = admitWriter(id).by();
        return calls.change(
                id, ifMatch, change -> new Amendments(change).reword(amendmentId, request, by));
    }

    @DELETE
    @Path("/{id}/amendments/{amendmentId}")
    @Operation(
            operationId = "withdrawAmendment",
            summary = "Withdraws an amendment, and erases its text",
            description = "For its mover, the chair and the secretary.")
    @APIResponseSchema(value = Meeting.class, responseDescription = "The meeting")
    @Problems({"meeting-state", "amendment-decided"})
    public Response withdraw(@PathParam("id") UUID id, @PathParam("amendmentId") UUID amendmentId) {
        Participant by = calls.admit(id).by();
        return calls.change(id, change -> new Amendments(change).withdraw(amendmentId, by));
    }

    @POST
    @Path("/{id}/amendments/{amendmentId}/decision")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "decideAmendment",
            summary = "Admits, refuses or adopts an amendment",
            description =
                    "For the chair. After an adoption, the item's other open amendments must be reworded or refused.")
    @APIResponseSchema(value = Meeting.class, responseDescription = "The meeting")
    @Problems({"meeting-state", "text-changed", "amendment-decided", "vote-undecided"})
    public Response decide(
            @PathParam("id") UUID id,
            @PathParam("amendmentId") UUID amendmentId,
            AmendmentDecisionRequest request) {
        Participant by = calls.admit(id).by();
        return calls.change(id, change -> new Amendments(change).decide(amendmentId, request, by));
    }

    private AdmittedCall admitWriter(UUID id) {
        AdmittedCall call = calls.admitToOpen(id);
        if (!call.by().leads(call.meeting())) {
            discussions
                    .refusalIfMuted(call.meeting().spaceId(), call.by().id())
                    .ifPresent(MeetingRefusals::refuse);
        }
        return call;
    }

    private void requireMember(UUID spaceId, UUID moverId) {
        switch (members.find(spaceId, moverId)) {
            case Membership.Member _ -> {}
            case Membership.NotMember _ ->
                    throw MeetingRefusals.invalid(
                            "moverId", "member", "The mover must be a member of the space.");
            case Membership.Unknown _ ->
                    MeetingRefusals.refuse(ProposalProblem.membershipUnknown());
        }
    }
}
