package com.rechain.dao.platform.domain.userservice;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.domain.space.Membership;
import com.rechain.dao.platform.domain.space.PublishingFacts;
import com.rechain.dao.platform.domain.space.SpaceLookup;
import com.rechain.dao.platform.domain.space.SpaceRole;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.ProcessingException;
import jakarta.ws.rs.ServerErrorException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.faulttolerance.Bulkhead;
import org.eclipse.microprofile.faulttolerance.CircuitBreaker;
import org.eclipse.microprofile.faulttolerance.Fallback;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.faulttolerance.Timeout;
import org.eclipse.microprofile.faulttolerance.exceptions.CircuitBreakerOpenException;
import org.eclipse.microprofile.faulttolerance.exceptions.TimeoutException;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/**
 * Calls user-service during a request. Each method has its own timeout, retries, circuit breaker
 * and bulkhead. Without a clear response, the result is unknown or empty.
 */
@ApplicationScoped
@Timeout(800)
@Retry(
        maxRetries = 2,
        delay = 50,
        jitter = 25,
        abortOn = CircuitBreakerOpenException.class,
        retryOn = {ProcessingException.class, ServerErrorException.class, TimeoutException.class})
@CircuitBreaker(
        requestVolumeThreshold = 20,
        failureRatio = 0.5,
        delay = 2_000,
        failOn = {ProcessingException.class, ServerErrorException.class, TimeoutException.class})
@SuppressWarnings("unused") // A fallback has the parameters of its method, and the failure.
public class UserServiceClient {
    private static final int MAX_CALLS = 32;

    private final SpacesApi spaces;
    private final PeopleApi people;

    UserServiceClient(@RestClient SpacesApi spaces, @RestClient PeopleApi people) {
        this.spaces = spaces;
        this.people = people;
    }

    /** The current membership. A role that this release does not know counts as MEMBER. */
    @Bulkhead(MAX_CALLS)
    @Fallback(fallbackMethod = "unknownMembership")
    public Membership membership(UUID spaceId, UUID userId) {
        return member(spaceId, userId)
                .map(member -> SpaceRole.named(member.role()).orElse(SpaceRole.MEMBER))
                .<Membership>map(Membership.Member::new)
                .orElseGet(Membership.NotMember::new);
    }

    /** The membership for callers that compare roles. An unknown role gives an unknown result. */
    @Bulkhead(MAX_CALLS)
    @Fallback(fallbackMethod = "unknownMembership")
    public Membership exactMembership(UUID spaceId, UUID userId) {
        return member(spaceId, userId)
                .map(UserServiceClient::exact)
                .orElseGet(Membership.NotMember::new);
    }

    /** Like {@link #exactMembership}, but a user who joined after {@code since} is no member. */
    @Bulkhead(MAX_CALLS)
    @Fallback(fallbackMethod = "unknownMembershipSince")
    public Membership membershipSince(UUID spaceId, UUID userId, Instant since) {
        return member(spaceId, userId)
                .filter(member -> member.joinedAt() == null || !member.joinedAt().isAfter(since))
                .map(UserServiceClient::exact)
                .orElseGet(Membership.NotMember::new);
    }

    /** The space as it is now. */
    @Bulkhead(MAX_CALLS)
    @Fallback(fallbackMethod = "unknownSpace")
    public SpaceLookup space(UUID spaceId) {
        return lookUp(spaceId);
    }

    /** Like {@link #space}, but for any number of concurrent calls. */
    @Fallback(fallbackMethod = "unknownSpace")
    public SpaceLookup spaceWithoutBulkhead(UUID spaceId) {
        return lookUp(spaceId);
    }

    /** The spaces of a person as they are now. */
    @Bulkhead(MAX_CALLS)
    @Fallback(fallbackMethod = "unknownSpaces")
    public Optional<List<PeopleApi.JoinedSpace>> spacesOf(UUID userId) {
        return Optional.of(people.memberships(userId));
    }

    @Bulkhead(MAX_CALLS)
    @Fallback(fallbackMethod = "unknownOperator")
    public OperatorLookup operator(UUID userId) {
        try {
            return spaces.operator(userId).userId().equals(userId)
                    ? OperatorLookup.OPERATOR
                    : OperatorLookup.NO_OPERATOR;
        } catch (NotFoundException _) {
            return OperatorLookup.NO_OPERATOR;
        }
    }

    /**
     * The facts that decide whether the user may publish a proposal with these changes of settings.
     */
    @Bulkhead(MAX_CALLS)
    @Fallback(fallbackMethod = "unknownFacts")
    public Optional<PublishingFacts> publishing(
            UUID spaceId, UUID userId, Instant before, List<ObjectNode> changes, boolean secret) {
        return Optional.of(
                spaces.publishing(
                        spaceId,
                        new SpacesApi.PublishingQuestion(userId, before, changes, secret)));
    }

    private Optional<SpacesApi.MemberResponse> member(UUID spaceId, UUID userId) {
        try {
            return Optional.of(spaces.member(spaceId, userId));
        } catch (NotFoundException _) {
            return Optional.empty();
        }
    }

    private static Membership exact(SpacesApi.MemberResponse member) {
        return SpaceRole.named(member.role())
                .<Membership>map(Membership.Member::new)
                .orElseGet(Membership.Unknown::new);
    }

    private SpaceLookup lookUp(UUID spaceId) {
        try {
            return Objects.requireNonNull(spaces.space(spaceId));
        } catch (NotFoundException _) {
            return new SpaceLookup.NoSuchSpace();
        }
    }

    Membership unknownMembership(UUID spaceId, UUID userId, Throwable cause) {
        return new Membership.Unknown();
    }

    Membership unknownMembershipSince(UUID spaceId, UUID userId, Instant since, Throwable cause) {
        return new Membership.Unknown();
    }

    SpaceLookup unknownSpace(UUID spaceId, Throwable cause) {
        return new SpaceLookup.Unknown();
    }

    Optional<List<PeopleApi.JoinedSpace>> unknownSpaces(UUID userId, Throwable cause) {
        return Optional.empty();
    }

    OperatorLookup unknownOperator(UUID userId, Throwable cause) {
        return OperatorLookup.UNKNOWN;
    }

    Optional<PublishingFacts> unknownFacts(
            UUID spaceId,
            UUID userId,
            Instant before,
            List<ObjectNode> changes,
            boolean secret,
            Throwable cause) {
        return Optional.empty();
    }
}
