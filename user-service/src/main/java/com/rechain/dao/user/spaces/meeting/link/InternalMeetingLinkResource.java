package com.rechain.dao.user.spaces.meeting.link;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.user.spaces.members.ballotlink.BallotLinks;
import com.rechain.dao.user.spaces.members.ballotlink.InternalBallotLinkResource;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;

/** Gives notification-service the links for the mails about a meeting. */
@Path("/internal/v1/meeting-links")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalMeetingLinkResource {

    private final BallotLinks links;

    InternalMeetingLinkResource(BallotLinks links) {
        this.links = links;
    }

    /** The meeting, and at most a thousand people who get a mail about it. */
    public record LinksRequest(
            @NotNull UUID spaceId,
            @NotNull UUID meetingId,
            @NotNull @Size(max = 1000) List<@NotNull UUID> accountIds) {}

    @POST
    public Response links(@NotNull @Valid LinksRequest request) {
        return Ok.noStore(
                new InternalBallotLinkResource.LinksView(
                        links.paths(
                                request.spaceId(),
                                request.meetingId(),
                                "/m/" + request.meetingId(),
                                request.accountIds())));
    }
}
