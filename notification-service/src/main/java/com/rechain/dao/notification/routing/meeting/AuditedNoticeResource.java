package com.rechain.dao.notification.routing.meeting;

import com.rechain.dao.notification.facts.client.AuditorLinkApi;
import com.rechain.dao.notification.mail.meeting.NoticeDeliveryView;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.Nullable;

/** The HTTP route that shows an auditor how many people a meeting's invitation has reached. */
@Path("/api/v1/auditor-link/meetings/{id}/notice-delivery")
@Tag(name = "meetings")
@RunOnVirtualThread
public class AuditedNoticeResource {
    private final AuditorLinkApi links;
    private final MeetingMailings mailings;

    AuditedNoticeResource(@RestClient AuditorLinkApi links, MeetingMailings mailings) {
        this.links = links;
        this.mailings = mailings;
    }

    @GET
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "getAuditedNoticeDelivery",
            summary = "How many people the notice has reached by mail, for an auditor")
    @APIResponseSchema(NoticeDeliveryView.class)
    @Problems({"not-found: the link has ended, or does not cover this meeting", "unavailable"})
    public Response delivery(
            @HeaderParam("Auditor-Link")
                    @Parameter(description = "What follows the # in an auditor's link")
                    @Nullable String secret,
            @PathParam("id") UUID id) {
        if (secret == null || !covers(secret, id)) {
            return ProblemResponses.of(
                    PlatformProblem.NOT_FOUND.with(
                            "This auditor's link has ended, is not complete, or does not cover this."));
        }
        return Ok.privateNoStore(mailings.noticeDelivery(id).withUnreached(List.of()));
    }

    private boolean covers(String secret, UUID meetingId) {
        try {
            links.require(meetingId, secret);
            return true;
        } catch (NotFoundException _) {
            return false;
        }
    }
}
