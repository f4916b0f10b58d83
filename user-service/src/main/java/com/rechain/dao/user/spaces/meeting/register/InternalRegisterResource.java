package com.rechain.dao.user.spaces.meeting.register;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.user.spaces.meeting.register.RegisterView.Entry;
import com.rechain.dao.user.spaces.members.ballotlink.VoteClient;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Serves a space's members and invitees to other services, and extends invitations for meetings.
 */
@Path("/internal/v1/spaces/{spaceId}/register")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalRegisterResource {

    private final MeetingRegisterLookup register;
    private final VoteClient meetings;
    private final InvitationExtension invitations;

    InternalRegisterResource(
            MeetingRegisterLookup register, VoteClient meetings, InvitationExtension invitations) {
        this.meetings = meetings;
        this.invitations = invitations;
        this.register = register;
    }

    /** The accounts to look up. */
    public record AccountIds(@NotNull @Size(max = 1000) List<@NotNull UUID> ids) {}

    @GET
    public Response page(
            @PathParam("spaceId") UUID spaceId, @QueryParam("after") @Nullable UUID after) {
        return Response.ok(register.pageAfter(spaceId, after == null ? Ids.BEFORE_ALL : after))
                .build();
    }

    @POST
    public List<Entry> among(
            @PathParam("spaceId") UUID spaceId, @NotNull @Valid AccountIds request) {
        return register.findMembers(spaceId, request.ids());
    }

    @POST
    @Path("/meetings/{meetingId}")
    public void keepInvitations(
            @PathParam("spaceId") UUID spaceId, @PathParam("meetingId") UUID meetingId) {
        meetings.meeting(spaceId, meetingId)
                .filter(meeting -> !meeting.isRehearsal())
                .ifPresent(invitations::extendPastMeeting);
    }
}
