package com.rechain.dao.user.spaces.voting.electorate.invitee;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.user.spaces.voting.electorate.invitee.InviteeService.JoinedSpace;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.UUID;

/** Serves an account's spaces, and the invitations it joined by, to voting-service. */
@Path("/internal/v1/memberships")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalMembershipsResource {
    private final InviteeService invitees;

    InternalMembershipsResource(InviteeService invitees) {
        this.invitees = invitees;
    }

    @GET
    public List<JoinedSpace> memberships(@QueryParam("userId") @NotNull UUID userId) {
        return invitees.memberships(userId);
    }
}
