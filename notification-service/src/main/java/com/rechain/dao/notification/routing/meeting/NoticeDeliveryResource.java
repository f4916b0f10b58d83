package com.rechain.dao.notification.routing.meeting;

import com.rechain.dao.notification.facts.client.AdminCheck;
import com.rechain.dao.notification.mail.meeting.NoticeDeliveryView;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.proposalservice.MeetingsApi;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemException;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/** The HTTP route that shows whom the notice of a meeting has reached. */
@Path("/api/v1/meetings/{id}/notice-delivery")
@Tag(name = "meetings")
@Authenticated
@RunOnVirtualThread
public class NoticeDeliveryResource {
    private static final Problem NOT_FOUND =
            PlatformProblem.NOT_FOUND.with("There is no such meeting, or its notice is not sent.");
    private static final Problem FORBIDDEN =
            PlatformProblem.FORBIDDEN.with(
                    "Only members of the space may see the proof of notice.");

    private final MeetingsApi meetings;
    private final MeetingMailings mailings;
    private final MembersAddedAfterNotice newcomers;
    private final AdminCheck admins;
    private final CurrentCaller caller;

    NoticeDeliveryResource(
            @RestClient MeetingsApi meetings,
            MeetingMailings mailings,
            MembersAddedAfterNotice newcomers,
            AdminCheck admins,
            CurrentCaller caller) {
        this.meetings = meetings;
        this.mailings = mailings;
        this.newcomers = newcomers;
        this.admins = admins;
        this.caller = caller;
    }

    @GET
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "getNoticeDelivery",
            summary = "Whom the notice has reached by mail",
            description =
                    "Members get the numbers for the minutes. Officers, admins and owners also get the people who need a letter.")
    @APIResponseSchema(NoticeDeliveryView.class)
    @Problems("forbidden: only members may")
    @Problems("not-found: no such meeting, its notice is not sent, or you may not see it")
    @Problems({"membership-unknown", "unavailable"})
    public Response delivery(@PathParam("id") UUID id) {
        Meeting meeting = find(id).orElseThrow(() -> new ProblemException(NOT_FOUND));
        UUID userId = caller.require().userId();
        Optional<Problem> nonMemberProblem =
                admins.refusal(meeting.spaceId(), userId, _ -> true, FORBIDDEN, NOT_FOUND);
        if (nonMemberProblem.isPresent()) {
            return ProblemResponses.of(nonMemberProblem.get());
        }
        boolean seesPeople =
                !caller.require().hasBallotLink()
                        && (meeting.officers().includes(userId)
                                || admins.refusal(meeting.spaceId(), userId, FORBIDDEN, NOT_FOUND)
                                        .isEmpty());
        NoticeDeliveryView delivery = mailings.noticeDelivery(id);
        return Ok.privateNoStore(
                seesPeople
                        ? newcomers.addTo(delivery, meeting)
                        : delivery.withUnreached(List.of()));
    }

    private Optional<Meeting> find(UUID id) {
        try {
            return Optional.of(meetings.meeting(id))
                    .filter(meeting -> meeting.state() != MeetingState.DRAFT);
        } catch (NotFoundException _) {
            return Optional.empty();
        }
    }
}
