package com.rechain.dao.voting.overview.myvotes;

import com.rechain.dao.platform.cache.CacheRegistry;
import com.rechain.dao.platform.cache.TieredCache;
import com.rechain.dao.platform.cache.spec.CacheSpec;
import com.rechain.dao.platform.domain.member.MemberChanges;
import com.rechain.dao.platform.domain.userservice.PeopleApi.JoinedSpace;
import com.rechain.dao.platform.lease.AnnouncementLease;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import com.rechain.dao.voting.box.electorate.invitee.InviteeOutcome;
import com.rechain.dao.voting.box.electorate.invitee.InviteeService;
import com.rechain.dao.voting.overview.myvotes.OpenVoteRows.OpenVote;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.time.Clock;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the open votes in which a person has no ballot. If the person has just accepted an
 * invitation, it also adds them to the electorates of votes that include invitees.
 */
@Startup
@ApplicationScoped
class OpenVotes {
    private static final long MAX_BYTES = 8L << 20;
    private static final int BYTES_OF_A_SPACE = 40;
    private static final int WALLET_ID_VERSION = 8;

    private final TieredCache<UUID, List<UUID>> voterSpacesCache;
    private final MemberChanges changes;
    private final InviteeService invitees;
    private final ReplicaReads reads;
    private final Clock clock;

    OpenVotes(
            CacheRegistry caches,
            MemberChanges changes,
            InviteeService invitees,
            ReplicaReads reads,
            Clock clock) {
        this.changes = changes;
        this.invitees = invitees;
        this.reads = reads;
        this.clock = clock;
        // Needed only for spaces that the person has left, so membership changes invalidate it.
        voterSpacesCache =
                caches.create(
                        CacheSpec.<UUID, List<UUID>>named("voter-spaces")
                                .keyedBy("a user's id", UUID::fromString)
                                .holding(
                                        "the spaces in which the user has had a vote",
                                        spaces -> BYTES_OF_A_SPACE * spaces.size())
                                .expiringAfter(AnnouncementLease.MAX_CACHE_AGE)
                                .limitedToBytes(MAX_BYTES)
                                .taggedBy(MemberChanges::tags)
                                .loadedBy((id, required) ->
                                        reads.read(
                                                required,
                                                connection ->
                                                        Optional.of(
                                                                VoterSpaces.find(connection, id))))
                                .oldWithoutPrimary()
                                .build());
    }

    /** See {@link OpenVoteRows#pending}. Includes spaces that the person has left. */
    List<OpenVote> pending(
            UUID voterId, List<JoinedSpace> joined, @Nullable String cursor, int limit) {
        OpenVoteRows.Position after = OpenVoteRows.Position.after(cursor, clock.instant());
        Set<UUID> spaceIds = joinedAndFormerSpaces(voterId, joined);
        return readAndAdmit(
                voterId,
                joined,
                connection -> OpenVoteRows.pending(connection, voterId, spaceIds, after, limit),
                votes -> votes);
    }

    /** See {@link OpenVoteRows#all}. */
    List<OpenVote> all(UUID voterId, List<JoinedSpace> joined, Set<UUID> spaceIds, int limit) {
        OpenVoteRows.Position first = OpenVoteRows.Position.after(null, clock.instant());
        return readAndAdmit(
                voterId,
                joined,
                connection -> OpenVoteRows.all(connection, voterId, spaceIds, first, limit),
                votes -> votes);
    }

    /** See {@link OverviewRows}. Includes spaces that the person has left. */
    OverviewRows overview(UUID voterId, List<JoinedSpace> joined) {
        Set<UUID> spaceIds = joinedAndFormerSpaces(voterId, joined);
        Instant now = clock.instant();
        return readAndAdmit(
                voterId,
                joined,
                connection -> OverviewRows.read(connection, voterId, spaceIds, now),
                OverviewRows::open);
    }

    /** The ids of the joined spaces, and of all spaces in which the person has been a voter. */
    private Set<UUID> joinedAndFormerSpaces(UUID voterId, List<JoinedSpace> joined) {
        // Bypass the cache for a wallet: it gains votes without any change of membership.
        boolean isWallet = voterId.version() == WALLET_ID_VERSION;
        Set<UUID> spaceIds =
                new HashSet<>(
                        !isWallet && changes.isCacheUsable() && !joined.isEmpty()
                                ? voterSpacesCache.get(voterId).orElseThrow()
                                : reads.read(connection -> VoterSpaces.find(connection, voterId)));
        joined.forEach(space -> spaceIds.add(space.spaceId()));
        return spaceIds;
    }

    private <T> T readAndAdmit(
            UUID voterId,
            List<JoinedSpace> joined,
            SqlFunction<Connection, T> query,
            Function<T, List<OpenVote>> votes) {
        T found = reads.read(query);
        return votes.apply(found).stream().anyMatch(vote -> vote.mayAdmit(joined))
                        && invitees.admit(voterId, joined) == InviteeOutcome.INVITED
                ? reads.read(ReplicaReads.NEWEST, query).value()
                : found;
    }
}
