package com.rechain.dao.proposal.meeting.plan;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.space.PublishingFacts;
import com.rechain.dao.platform.http.Created;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.storage.idempotency.IdempotentRequest;
import com.rechain.dao.proposal.meeting.MeetingRouteSteps;
import com.rechain.dao.proposal.meeting.MeetingRouteSteps.AdmittedCall;
import com.rechain.dao.proposal.proposal.api.IfMatch;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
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

/** The HTTP routes that correct, postpone and copy a meeting. */
@Path(MeetingRouteSteps.PATH)
@Tag(name = "meetings")
@Produces(MediaType.APPLICATION_JSON)
@Authenticated
@Consumes(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems({"forbidden", "not-found", "membership-unknown"})
public class RevisionResource {

    private final MeetingRevisionService revisions;
    private final MeetingRouteSteps calls;

    RevisionResource(MeetingRevisionService revisions, MeetingRouteSteps calls) {
        this.revisions = revisions;
        this.calls = calls;
    }

    @POST
    @Path("/{id}/corrections")
    @Operation(
            operationId = "correctNotice",
            summary = "Corrects the notice of a meeting, or postpones it",
            description =
                    "For the chair and admins, until a vote has decided something. All members get a mail, and the public log records it. A postal meeting keeps its times, rules and items. If-Match is optional.")
    @APIResponseSchema(value = Meeting.class, responseDescription = "The meeting")
    @Problems({
        "meeting-state",
        "meeting-full",
        "item-voted",
        "vote-undecided",
        "amendment-undecided"
    })
    @Problems({"default-rules-unfit", "weights-do-not-fit", "too-heavy-for-secret"})
    @Problems({"space-closed", "precondition-failed"})
    public Response correct(
            @PathParam("id") UUID id,
            @HeaderParam(HttpHeaders.IF_MATCH) @Nullable String ifMatch,
            CorrectionRequest request) {
        AdmittedCall call = calls.admit(id);
        return MeetingRouteSteps.ok(
                revisions.correct(call.meeting(), request, new IfMatch(ifMatch), call.by()));
    }

    @POST
    @Path("/{id}/copies")
    @Operation(
            operationId = "copyMeeting",
            summary = "Copies a meeting, also as a second meeting or a rehearsal",
            description =
                    "For admins. The copy is a draft with a later date. A rehearsal begins at once, and the chair and the secretary can make one too.")
    @APIResponseSchema(
            value = Meeting.class,
            responseCode = "201",
            responseDescription = "The copy")
    @Problems({"item-voted", "vote-undecided", "default-rules-unfit", "weights-do-not-fit"})
    @Problems({"too-heavy-for-secret", "space-closed", "space-limit-reached", "schedule-passed"})
    @Problems("idempotency-key-reused")
    public Response copy(
            @PathParam("id") UUID id,
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key,
            CopyRequest request) {
        AdmittedCall call = calls.admit(id);
        Meeting draft = revisions.copy(call.meeting(), request, call.by());
        PublishingFacts space = revisions.prepare(draft, call.by());
        return calls.once(
                id,
                key,
                "POST copies",
                request,
                () -> {
                    Meeting copy = revisions.store(draft, space, call.by());
                    return Created.at(MeetingRouteSteps.PATH + "/" + copy.id())
                            .header(HttpHeaders.ETAG, MeetingRouteSteps.etag(copy))
                            .entity(copy)
                            .build();
                });
    }
}
