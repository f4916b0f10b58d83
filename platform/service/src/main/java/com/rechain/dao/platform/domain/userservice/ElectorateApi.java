package com.rechain.dao.platform.domain.userservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.rechain.dao.platform.http.internal.InternalSecretHeaders;
import com.rechain.dao.platform.runtime.failure.ServiceErrors;
import io.quarkus.rest.client.reactive.ClientExceptionMapper;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.Nullable;

/** The routes of user-service that list the voters, delegations, invitees and roles of a space. */
@Path("/internal/v1/spaces/{spaceId}")
@RegisterRestClient(configKey = "user-service")
@RegisterClientHeaders(InternalSecretHeaders.class)
public interface ElectorateApi {

    /**
     * Members with weight at an instant that is strictly past, sorted by id. {@code next} is null
     * on the last page.
     */
    @GET
    @Path("/electorate")
    ElectoratePage electorate(
            @PathParam("spaceId") UUID spaceId,
            @QueryParam("at") String at,
            @QueryParam("after") @Nullable UUID after,
            @QueryParam("limit") int limit);

    /**
     * Delegations that are live at an instant and may affect a proposal, sorted by delegator.
     * Without a proposal, those of all scopes. {@code next} is null on the last page.
     */
    @GET
    @Path("/delegations")
    DelegationPage delegations(
            @PathParam("spaceId") UUID spaceId,
            @QueryParam("at") String at,
            @QueryParam("proposalId") @Nullable UUID proposalId,
            @QueryParam("label") List<String> labels,
            @QueryParam("after") @Nullable UUID after,
            @QueryParam("limit") int limit);

    /**
     * The people with weight who had an open personal invitation at an instant that is strictly
     * past.
     */
    @GET
    @Path("/invitees")
    List<Invitee> invitees(@PathParam("spaceId") UUID spaceId, @QueryParam("at") String at);

    /**
     * The personal invitations that present members have accepted after an instant, oldest first.
     */
    @GET
    @Path("/invitees/acceptances")
    List<Acceptance> acceptances(
            @PathParam("spaceId") UUID spaceId, @QueryParam("since") String since);

    /** The invitees for up to 1,000 invitations in a vote's voter list; omits unknown ones. */
    @POST
    @Path("/invitees/contacts")
    @Consumes(MediaType.APPLICATION_JSON)
    List<InviteeContact> inviteeContacts(@PathParam("spaceId") UUID spaceId, IdsRequest request);

    /**
     * The members with a role and the former members, sorted by id and paged like the electorate.
     */
    @GET
    @Path("/roster")
    RosterPage roster(
            @PathParam("spaceId") UUID spaceId,
            @QueryParam("after") @Nullable UUID after,
            @QueryParam("limit") int limit);

    /**
     * All members as they are now, 1,000 a page, sorted by id. The last page has the invitees too.
     */
    @GET
    @Path("/register")
    RegisterPage register(
            @PathParam("spaceId") UUID spaceId, @QueryParam("after") @Nullable UUID after);

    /** Filters 1 to 1,000 accounts to the present members. */
    @POST
    @Path("/register")
    @Consumes(MediaType.APPLICATION_JSON)
    List<RegisterEntry> registered(@PathParam("spaceId") UUID spaceId, IdsRequest request);

    /**
     * Keeps the open invitations valid until a meeting is over, since its notice has their links.
     */
    @POST
    @Path("/register/meetings/{meetingId}")
    void keepInvitations(
            @PathParam("spaceId") UUID spaceId, @PathParam("meetingId") UUID meetingId);

    @ClientExceptionMapper
    static RuntimeException refusal(Response response) {
        return ServiceErrors.exception(response);
    }

    /** One page of an electorate. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record ElectoratePage(
            Instant at,
            List<Entry> entries,
            @Nullable UUID next,
            @Nullable Integer weightDecimals,
            @Nullable String weightUnit,
            @Nullable Boolean hasDelegations) {}

    /** A voter and their own weight, as a decimal string. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Entry(UUID userId, String weight) {}

    /** One page of delegations. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record DelegationPage(Instant at, List<Edge> delegations, @Nullable UUID next) {}

    /** A delegation, with its scope as text. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Edge(UUID delegatorId, UUID delegateId, String scope, int basisPoints) {}

    /** An invited person: all of their open invitations, and their weight as a decimal string. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Invitee(List<UUID> invitationIds, String weight, @Nullable Integer weightDecimals) {}

    /**
     * A personal invitation, and the member who has accepted it.
     *
     * @param readdressed true if the person got the invitation through a corrected mail address
     * @param acceptedAt null from an older release
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Acceptance(
            UUID invitationId,
            UUID userId,
            @Nullable Boolean readdressed,
            @Nullable Instant acceptedAt) {}

    /**
     * The invitee behind an invitation in a vote's frozen voter list.
     *
     * @param name shown only to admins, like the invited mail address
     * @param memberId the person's account, if it has joined
     * @param linkId the link that accepts the person's current invitation; null if no mail can be
     *     sent
     * @param reader the recipient of mails with that link; never shown
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record InviteeContact(
            UUID invitationId,
            @Nullable String name,
            @Nullable String email,
            @Nullable UUID memberId,
            @Nullable UUID linkId,
            @Nullable Contact reader) {}

    /** One page of members with a role, and of former members. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record RosterPage(List<RosterMember> members, @Nullable UUID next) {}

    /** A current member with a role, or a former member. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record RosterMember(UUID userId, String role, boolean active) {}

    /** One page of members and invitees. {@code next} is null on the last page. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record RegisterPage(
            List<RegisterEntry> items,
            @Nullable UUID next,
            int weightDecimals,
            @Nullable String weightUnit) {}

    /**
     * A member or an invitee.
     *
     * @param id for an invitee, the id of the invitation
     * @param signsIn false for invitees, and for members without a mail address of their own
     * @param byMail whether mails reach the person
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record RegisterEntry(
            UUID id,
            String name,
            String weight,
            boolean invited,
            boolean signsIn,
            boolean byMail) {}
}
