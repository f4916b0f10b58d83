package com.rechain.dao.voting.meeting.register;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.rechain.dao.platform.domain.userservice.BulkCalls;
import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.platform.domain.userservice.IdsRequest;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.runtime.failure.RetryLog;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.meeting.request.FieldProblems;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.ProcessingException;
import jakarta.ws.rs.WebApplicationException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Caches the member lists (registers) of spaces with meetings, for attendance and membership
 * checks. They are refreshed in the background, so that live updates do not wait for user-service.
 */
@ApplicationScoped
public class MemberRegisterCache {
    private static final Logger LOG = Logger.getLogger(MemberRegisterCache.class);
    private static final int MAX_PEOPLE = 200_000;

    /** A placeholder for a register that could not be read, until its next refresh. */
    private static final Register UNKNOWN = new Register(Map.of(), WeightScale.PLAIN);

    private final ElectorateApi users;
    private final LoadingCache<UUID, Register> cache;

    MemberRegisterCache(@RestClient ElectorateApi users) {
        this.users = users;
        cache =
                Caffeine.newBuilder()
                        .executor(Thread::startVirtualThread)
                        .maximumWeight(MAX_PEOPLE)
                        .<UUID, Register>weigher((_, register) -> register.people().size())
                        .refreshAfterWrite(Duration.ofSeconds(5))
                        .expireAfterAccess(Duration.ofSeconds(20))
                        .build(this::load);
    }

    /**
     * The attendance of a meeting now; null if it is postal, or if user-service has not answered
     * yet.
     */
    public @Nullable FloorAttendance attendance(MeetingFloorState floor) {
        Register register = floor.isPostal() ? UNKNOWN : cache.get(floor.meeting().spaceId());
        return register.equals(UNKNOWN) ? null : register.attendance(floor);
    }

    /** Filters the ids to members. Asks user-service on a cache miss, so new members are found. */
    public Map<UUID, ElectorateApi.RegisterEntry> members(UUID spaceId, Collection<UUID> ids) {
        Register register = cache.getIfPresent(spaceId);
        Map<UUID, ElectorateApi.RegisterEntry> found = new HashMap<>();
        if (register != null) {
            ids.stream()
                    .map(register.people()::get)
                    .filter(person -> person != null && !person.invited())
                    .forEach(member -> found.put(member.id(), member));
        }
        List<ElectorateApi.RegisterEntry> added =
                BulkCalls.of(
                        ids.stream().filter(id -> !found.containsKey(id)).toList(),
                        some -> users.registered(spaceId, new IdsRequest(some)));
        added.forEach(member -> found.put(member.id(), member));
        if (register != null && !added.isEmpty()) {
            cache.invalidate(spaceId);
        }
        return found;
    }

    /**
     * Like {@link #members}, but all ids must be members.
     *
     * @throws ProblemException {@code malformed-request} about {@code field} if one is not
     */
    public Map<UUID, ElectorateApi.RegisterEntry> require(
            MeetingFloorState floor, String field, Collection<UUID> ids) {
        Map<UUID, ElectorateApi.RegisterEntry> found = members(floor.meeting().spaceId(), ids);
        for (UUID id : ids) {
            if (!found.containsKey(id)) {
                throw FieldProblems.of(field, "member", id + " is not a member of the space.");
            }
        }
        return found;
    }

    /** Keeps the old register if user-service does not answer. */
    private Register load(UUID spaceId) {
        try {
            return fetch(spaceId);
        } catch (ProcessingException | WebApplicationException e) {
            RetryLog.failedTo("read the register of space " + spaceId, LOG, e);
            return Objects.requireNonNullElse(cache.policy().getIfPresentQuietly(spaceId), UNKNOWN);
        }
    }

    private Register fetch(UUID spaceId) {
        Map<UUID, ElectorateApi.RegisterEntry> people = new HashMap<>();
        ElectorateApi.RegisterPage page = null;
        do {
            page = users.register(spaceId, page == null ? null : page.next());
            page.items().forEach(person -> people.put(person.id(), person));
        } while (page.next() != null);
        return new Register(people, new WeightScale(page.weightDecimals(), page.weightUnit()));
    }
}
