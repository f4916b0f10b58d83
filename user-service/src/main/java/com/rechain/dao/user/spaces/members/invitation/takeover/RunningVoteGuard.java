package com.rechain.dao.user.spaces.members.invitation.takeover;

import com.rechain.dao.platform.domain.proposalservice.UnderWayApi;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.core.register.ReservedMembership;
import com.rechain.dao.user.spaces.members.ballotlink.BallotLinks;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Blocks moving a membership to another account while a vote or meeting runs. The error gives the
 * member personal links to take part meanwhile.
 */
@ApplicationScoped
class RunningVoteGuard {
    private final RunningVotesClient votes;
    private final BallotLinks links;

    RunningVoteGuard(RunningVotesClient votes, BallotLinks links) {
        this.votes = votes;
        this.links = links;
    }

    /** The error, with the member's personal links; empty if no vote or meeting is running. */
    Optional<Problem> refusal(ReservedMembership kept) {
        UnderWayApi.UnderWay running = votes.in(kept.spaceId()).orElse(null);
        if (running == null) {
            return Optional.of(
                    PlatformProblem.UNAVAILABLE
                            .with(
                                    "The running votes cannot be read at the moment. Try again in a second.")
                            .retryAfter(Duration.ofSeconds(1)));
        }
        if (running.meetingIds().isEmpty() && running.proposalIds().isEmpty()) {
            return Optional.empty();
        }
        // Use a new transaction, because the error rolls back the caller's.
        List<String> paths =
                QuarkusTransaction.requiringNew()
                        .call(() ->
                                Stream.concat(
                                                paths(kept, "/m/%s", running.meetingIds()),
                                                paths(kept, "/p/%s/ballot", running.proposalIds()))
                                        .toList());
        return Optional.of(
                UserProblem.TAKEOVER_WAITS
                        .with(
                                "You are a member already, and take part by your personal links. Your account is in use elsewhere, so the membership moves to it only while no vote or meeting is under way. Accept again then.")
                        .and("links", paths));
    }

    private Stream<String> paths(ReservedMembership kept, String page, List<UUID> subjectIds) {
        List<UUID> member = List.of(kept.memberId());
        return subjectIds.stream()
                .map(id -> links.paths(kept.spaceId(), id, page.formatted(id), member))
                .flatMap(paths -> paths.values().stream());
    }
}
