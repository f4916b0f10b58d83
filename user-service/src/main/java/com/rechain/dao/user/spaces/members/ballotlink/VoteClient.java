package com.rechain.dao.user.spaces.members.ballotlink;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.proposalservice.MeetingsApi;
import com.rechain.dao.platform.domain.proposalservice.ProposalServiceApi;
import com.rechain.dao.platform.domain.proposalservice.ProposalServiceApi.VoteResponse;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.ProcessingException;
import jakarta.ws.rs.WebApplicationException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.faulttolerance.Timeout;
import org.eclipse.microprofile.faulttolerance.exceptions.TimeoutException;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.logging.Logger;

/** Reads votes and meetings from proposal-service. */
@ApplicationScoped
public class VoteClient {
    private static final Logger LOG = Logger.getLogger(VoteClient.class);

    private final ProposalServiceApi proposals;
    private final MeetingsApi meetings;

    VoteClient(@RestClient ProposalServiceApi proposals, @RestClient MeetingsApi meetings) {
        this.meetings = meetings;
        this.proposals = proposals;
    }

    /**
     * The end of a vote.
     *
     * @param isFinal whether it was concluded or canceled; if not, the end is the planned one
     */
    record VoteEnd(Instant at, boolean isFinal) {
        static VoteEnd of(VoteResponse vote) {
            Instant ended = vote.canceledAt() == null ? vote.concludedAt() : vote.canceledAt();
            return ended == null ? new VoteEnd(vote.endsAt(), false) : new VoteEnd(ended, true);
        }
    }

    /**
     * The end of the vote; empty if it is unknown.
     *
     * @throws ProblemException {@code unavailable} if proposal-service does not answer
     */
    Optional<VoteEnd> end(UUID proposalId) {
        return first(() -> proposals.votes(List.of(proposalId.toString())).votes())
                .map(VoteEnd::of);
    }

    /**
     * Returns the number of a proposal that prevents changing the weight decimals: its rules
     * contain a weight, and its voters are not frozen yet.
     *
     * @throws ProblemException {@code unavailable} if proposal-service does not answer
     */
    public Optional<Long> waitingWithAmounts(UUID spaceId) {
        return first(() -> proposals.waitingWithAmounts(spaceId).numbers());
    }

    /** Finds the title of a meeting whose weight amounts prevent a change of decimals. */
    public Optional<String> meetingWithAmounts(UUID spaceId) {
        return first(() -> proposals.meetingsWithAmounts(spaceId));
    }

    /**
     * Finds a meeting of the space, including drafts.
     *
     * @throws ProblemException {@code unavailable} if proposal-service does not answer
     */
    public Optional<Meeting> meeting(UUID spaceId, UUID meetingId) {
        return first(() -> find(meetingId)).filter(meeting -> meeting.spaceId().equals(spaceId));
    }

    private List<Meeting> find(UUID meetingId) {
        try {
            return List.of(meetings.meeting(meetingId));
        } catch (NotFoundException _) {
            return List.of();
        }
    }

    private <T> Optional<T> first(Supplier<List<T>> request) {
        try {
            return send(request).stream().findFirst();
        } catch (ProcessingException | WebApplicationException | TimeoutException e) {
            LOG.warnf("Failed to ask proposal-service for votes; answering with 503: %s", e);
            throw unavailable();
        }
    }

    /**
     * Retries, because several pooled connections may be stale. Not private, so that the
     * interceptors apply.
     */
    @Timeout(3_000)
    @Retry(maxRetries = 4, jitter = 0, maxDuration = 3_000, retryOn = ProcessingException.class)
    <T> T send(Supplier<T> request) {
        return request.get();
    }

    private static ProblemException unavailable() {
        return new ProblemException(
                PlatformProblem.UNAVAILABLE
                        .with("The vote cannot be read at the moment. Try again in a second.")
                        .retryAfter(Duration.ofSeconds(1)));
    }
}
