package com.rechain.dao.user.spaces.voting.electorate.invitee;

import com.rechain.dao.platform.domain.userservice.ElectorateApi.InviteeContact;
import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.shared.web.Instants;
import com.rechain.dao.user.spaces.voting.electorate.invitee.InviteeService.Acceptance;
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
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** Serves the invitees of a vote, and their acceptances, to other services. */
@Path("/internal/v1/spaces/{spaceId}/invitees")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalInviteeResource {
    private final InviteeService invitees;
    private final Clock clock;
    private final InviteeContacts contacts;

    InternalInviteeResource(InviteeService invitees, Clock clock, InviteeContacts contacts) {
        this.invitees = invitees;
        this.clock = clock;
        this.contacts = contacts;
    }

    @GET
    public Response invitees(
            @PathParam("spaceId") UUID spaceId, @QueryParam("at") @NotNull String at) {
        Instant instant = Instants.parse("at", at);
        return instant.isBefore(clock.instant())
                ? Response.ok(invitees.invitees(spaceId, instant)).build()
                : ProblemResponses.of(
                        PlatformProblem.STATE_CONFLICT.with(
                                "at must be in the past: until then, the invitees can change."));
    }

    @GET
    @Path("/acceptances")
    public List<Acceptance> acceptances(
            @PathParam("spaceId") UUID spaceId, @QueryParam("since") @NotNull String since) {
        return invitees.acceptances(spaceId, Instants.parse("since", since));
    }

    /** The ids of the frozen invitations to look up. */
    public record InvitationIds(@NotNull @Size(min = 1, max = 1000) List<@NotNull UUID> ids) {}

    @POST
    @Path("/contacts")
    public List<InviteeContact> contacts(
            @PathParam("spaceId") UUID spaceId, @NotNull @Valid InvitationIds request) {
        return contacts.findAll(spaceId, request.ids());
    }
}
