package com.rechain.dao.platform.domain.userservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.rechain.dao.platform.http.internal.InternalSecretHeaders;
import com.rechain.dao.platform.runtime.failure.ServiceErrors;
import io.quarkus.rest.client.reactive.ClientExceptionMapper;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.Nullable;

/**
 * The routes of user-service about people: their spaces, their mail addresses, and the links in
 * their mails.
 */
@RegisterRestClient(configKey = "user-service")
@RegisterClientHeaders(InternalSecretHeaders.class)
public interface PeopleApi {
    /** The person with this handle, or an empty list. */
    @GET
    @Path("/api/v1/users")
    PeopleResponse find(@QueryParam("handle") String handle);

    /** The spaces of which the person is a member. */
    @GET
    @Path("/internal/v1/memberships")
    List<JoinedSpace> memberships(@QueryParam("userId") UUID userId);

    /** The contact details of these people. Accounts that are not active are left out. */
    @POST
    @Path("/internal/v1/contacts")
    @Consumes(MediaType.APPLICATION_JSON)
    ContactsResponse contacts(IdsRequest request);

    /** The links of mails. Unknown links are left out. */
    @POST
    @Path("/internal/v1/links")
    @Consumes(MediaType.APPLICATION_JSON)
    LinksResponse links(IdsRequest request);

    /** The present relations of accounts to spaces. */
    @POST
    @Path("/internal/v1/standings")
    @Consumes(MediaType.APPLICATION_JSON)
    StandingsResponse standings(StandingsRequest request);

    /** The personal links to a ballot. People who get none are left out. */
    @POST
    @Path("/internal/v1/ballot-links")
    @Consumes(MediaType.APPLICATION_JSON)
    BallotLinksResponse ballotLinks(BallotLinksRequest request);

    /** The personal links to a meeting. People who have to sign in are left out. */
    @POST
    @Path("/internal/v1/meeting-links")
    @Consumes(MediaType.APPLICATION_JSON)
    BallotLinksResponse meetingLinks(MeetingLinksRequest request);

    /** Reports the delivery state of invitation mails. */
    @POST
    @Path("/internal/v1/invitation-mails")
    @Consumes(MediaType.APPLICATION_JSON)
    void reportInvitationMails(MailReportRequest request);

    @ClientExceptionMapper
    static RuntimeException refusal(Response response) {
        return ServiceErrors.exception(response);
    }

    /** The people that were found. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record PeopleResponse(List<Person> items) {}

    /** A person that was found. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Person(UUID id) {}

    /**
     * A space of which the person is a member.
     *
     * @param invitationId a personal invitation that the person has accepted; the space is listed
     *     once for each
     * @param role null from an older release of user-service
     * @param readdressed true if the person got the invitation through a corrected mail address
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record JoinedSpace(
            UUID spaceId,
            Instant joinedAt,
            @Nullable UUID invitationId,
            @Nullable String role,
            @Nullable Boolean readdressed) {}

    /** The active accounts. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record ContactsResponse(List<Contact> contacts) {}

    /** The link in a mail. Only an OPEN link has a path, and only a sign-in link has a code. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record LinkResponse(
            String state,
            @Nullable String path,
            @Nullable String code,
            @Nullable MailInvitee invitee) {}

    /** Links by their ids. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record LinksResponse(Map<UUID, LinkResponse> links) {}

    /** Up to 1,000 pairs of account and space to look up. */
    record StandingsRequest(List<AccountInSpace> people) {}

    /** The standing of each requested account. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record StandingsResponse(List<AccountStanding> standings) {}

    /** Up to 1,000 people who are asked to vote. */
    record BallotLinksRequest(UUID spaceId, UUID proposalId, List<UUID> accountIds) {}

    /** Up to 1,000 people who get a mail about a meeting. */
    record MeetingLinksRequest(UUID spaceId, UUID meetingId, List<UUID> accountIds) {}

    /** The paths of personal links, by account. They are secrets: never store or log them. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record BallotLinksResponse(Map<UUID, String> paths) {}

    /** The state of up to 1,000 mails, which are named by their links. */
    record MailReportRequest(String state, List<UUID> linkIds) {}
}
