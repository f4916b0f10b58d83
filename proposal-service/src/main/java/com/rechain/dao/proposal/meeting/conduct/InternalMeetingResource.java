package com.rechain.dao.proposal.meeting.conduct;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.proposalservice.MeetingsApi;
import com.rechain.dao.platform.domain.proposalservice.MeetingsApi.Opening;
import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.proposal.ProposalConfig;
import com.rechain.dao.proposal.meeting.MeetingLifecycle;
import com.rechain.dao.proposal.meeting.Participant;
import com.rechain.dao.proposal.meeting.reading.MeetingCalendar;
import com.rechain.dao.proposal.meeting.vote.MeetingVoteService;
import com.rechain.dao.proposal.proposal.lifecycle.kind.CertifiedResult;
import com.rechain.dao.proposal.proposal.state.ProposalOutcome;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Serves {@link MeetingsApi} to the other services. */
@Path("/internal/v1/meetings/{id}")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalMeetingResource {

    private final MeetingLifecycle meetings;
    private final MeetingVoteService votes;
    private final MeetingCalendar calendar;
    private final ProposalConfig config;

    InternalMeetingResource(
            MeetingLifecycle meetings,
            MeetingVoteService votes,
            MeetingCalendar calendar,
            ProposalConfig config) {
        this.meetings = meetings;
        this.votes = votes;
        this.calendar = calendar;
        this.config = config;
    }

    /** The outcome of a meeting's vote: {@link MeetingsApi.Decided} with this service's types. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record DecidedVote(
            UUID proposalId, ProposalOutcome outcome, @Nullable CertifiedResult result) {}

    @GET
    public Meeting meeting(@PathParam("id") UUID id) {
        return meetings.require(id);
    }

    @GET
    @Path("/calendar")
    @Produces(MeetingCalendar.TYPE)
    public Response calendar(@PathParam("id") UUID id) {
        return calendar.of(meetings.require(id));
    }

    @POST
    @Path("/votes")
    public MeetingVoteService.OpenedVote open(@PathParam("id") UUID id, Opening opening) {
        return votes.open(id, opening);
    }

    @POST
    @Path("/results")
    public Meeting decided(@PathParam("id") UUID id, DecidedVote vote) {
        return votes.recordResult(
                id,
                vote.proposalId(),
                vote.outcome(),
                Objects.requireNonNullElse(vote.result(), CertifiedResult.MISSING));
    }

    @POST
    @Path("/cancellations")
    public Meeting canceled(@PathParam("id") UUID id, MeetingsApi.Canceled vote) {
        return votes.recordCancellation(id, vote);
    }

    @POST
    @Path("/resume")
    public Meeting resume(@PathParam("id") UUID id, MeetingsApi.Act act) {
        return act(id, act.by(), OfficerActions::resume);
    }

    @POST
    @Path("/addenda")
    public Meeting add(@PathParam("id") UUID id, MeetingsApi.Addendum addendum) {
        return act(id, addendum.by(), conduct -> conduct.addAddendum(addendum.text()));
    }

    @POST
    @Path("/extend")
    public Meeting extend(@PathParam("id") UUID id, MeetingsApi.Extension extension) {
        Instant end = extension.endsAt().truncatedTo(ChronoUnit.MICROS);
        return act(id, extension.by(), conduct -> conduct.extend(end, config.maxVotingPeriod()));
    }

    @POST
    @Path("/end")
    public Meeting end(@PathParam("id") UUID id, MeetingsApi.Act act) {
        return act(id, act.by(), OfficerActions::end);
    }

    @POST
    @Path("/finish")
    public Meeting finish(@PathParam("id") UUID id, MeetingsApi.Act act) {
        return act(id, act.by(), OfficerActions::finish);
    }

    private Meeting act(UUID id, UUID by, Consumer<OfficerActions> act) {
        return meetings.change(
                id, change -> act.accept(new OfficerActions(change, Participant.signedIn(by))));
    }
}
