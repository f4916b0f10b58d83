package com.rechain.dao.voting.meeting.record;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import com.rechain.dao.voting.overview.voters.InternalMissingVoterResource;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;

/**
 * Reports to notification-service how each member's ballots in a meeting were cast (in person, on
 * paper or by proxy), for the mail at the meeting's end.
 */
@Path("/internal/v1/meetings/{id}/ballots")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalNamedBallotResource {

    private final MeetingFloors floors;
    private final BallotBoxes boxes;
    private final Primary primary;

    InternalNamedBallotResource(MeetingFloors floors, BallotBoxes boxes, Primary primary) {
        this.floors = floors;
        this.boxes = boxes;
        this.primary = primary;
    }

    /** Read-only; it uses POST to receive the list of members. */
    @POST
    public Response ballots(
            @PathParam("id") UUID meetingId,
            @NotNull @Valid InternalMissingVoterResource.VotersRequest members) {
        return floors.read(meetingId)
                .map(floor -> Response.ok(ballots(floor.meeting(), members.ids())).build())
                .orElseGet(() ->
                        ProblemResponses.of(
                                PlatformProblem.NOT_FOUND.with("There is no such meeting.")));
    }

    private List<NamedBallotRows.NamedBallot> ballots(Meeting meeting, List<UUID> members) {
        return meeting.votes().stream()
                .flatMap(vote -> boxes.find(vote.proposalId()).stream())
                .flatMap(box ->
                        primary
                                .call(connection -> NamedBallotRows.find(connection, box, members))
                                .stream())
                .toList();
    }
}
