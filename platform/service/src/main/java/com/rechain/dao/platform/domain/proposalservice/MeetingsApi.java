package com.rechain.dao.platform.domain.proposalservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.http.internal.InternalSecretHeaders;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.runtime.failure.ServiceErrors;
import io.quarkus.rest.client.reactive.ClientExceptionMapper;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.Nullable;

/** The internal routes of proposal-service for meetings. Each call can safely be repeated. */
@Path("/internal/v1/meetings/{id}")
@Consumes(MediaType.APPLICATION_JSON)
@RegisterRestClient(configKey = "proposal-service")
@RegisterClientHeaders(InternalSecretHeaders.class)
public interface MeetingsApi {

    /** The meeting at this moment. Only admins may be shown a draft. */
    @GET
    Meeting meeting(@PathParam("id") UUID id);

    /** The meeting as an iCalendar object. */
    @GET
    @Path("/calendar")
    @Produces("text/calendar")
    String calendar(@PathParam("id") UUID id);

    /** Publishes a vote. If the subject's last vote has no outcome yet, returns that instead. */
    @POST
    @Path("/votes")
    Opened open(@PathParam("id") UUID id, Opening opening);

    /** Reports a certified result, without waiting for its event. */
    @POST
    @Path("/results")
    Meeting decided(@PathParam("id") UUID id, Decided result);

    /** Reports that an officer has canceled a vote, whose ballot box is canceled already. */
    @POST
    @Path("/cancellations")
    Meeting canceled(@PathParam("id") UUID id, Canceled vote);

    /** Gives a postal meeting a later end. The caller then moves the ends of its votes. */
    @POST
    @Path("/extend")
    Meeting extend(@PathParam("id") UUID id, Extension extension);

    @POST
    @Path("/end")
    Meeting end(@PathParam("id") UUID id, Act act);

    @POST
    @Path("/resume")
    Meeting resume(@PathParam("id") UUID id, Act act);

    /** Adds a text to the finished minutes, which must be in the public log already. */
    @POST
    @Path("/addenda")
    Meeting add(@PathParam("id") UUID id, Addendum addendum);

    /** Freezes the minutes. Every vote must have an outcome. */
    @POST
    @Path("/finish")
    Meeting finish(@PathParam("id") UUID id, Act act);

    /** Passes a refusal's problem on unchanged, because it is meant for the acting officer. */
    @ClientExceptionMapper
    static RuntimeException refusal(Response response) {
        return Set.of(400, 403, 409).contains(response.getStatus())
                ? new ProblemException(RemoteProblem.of(response))
                : ServiceErrors.exception(response);
    }

    /**
     * An officer opens a vote.
     *
     * @param subjectId an item or an amendment
     * @param textHash the hash of the text that the officer sees; required for a first vote
     * @param heldAt when the vote was held on paper; null for a vote that begins now
     * @param knownVotes how many votes the meeting had when the caller found none of them open
     * @param withdrawn the candidates who have withdrawn in earlier votes on the item
     */
    record Opening(
            UUID by,
            UUID subjectId,
            @Nullable String textHash,
            MeetingVote.VoteKind kind,
            List<UUID> excluded,
            @Nullable Instant heldAt,
            int knownVotes,
            List<String> withdrawn) {

        public Opening {
            heldAt = heldAt == null ? null : heldAt.truncatedTo(ChronoUnit.MICROS);
            withdrawn = Objects.requireNonNullElse(withdrawn, List.of());
        }
    }

    /** The published vote, and the meeting with it. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Opened(Meeting meeting, ProposalPublished publication) {}

    /** A certified result, with the same fields as in result.certified.v1. */
    record Decided(UUID proposalId, String outcome, @Nullable JsonNode result) {}

    /** A canceled vote. */
    record Canceled(UUID proposalId, UUID by, String reason) {}

    /** An officer adds a text to the finished minutes. */
    record Addendum(UUID by, String text) {}

    /** The chair moves the end of a postal meeting. */
    record Extension(UUID by, Instant endsAt) {}

    /** An officer ends or resumes a meeting, or finishes its minutes. */
    record Act(UUID by) {}
}
