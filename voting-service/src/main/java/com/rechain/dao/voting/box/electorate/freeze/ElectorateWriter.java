package com.rechain.dao.voting.box.electorate.freeze;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.tally.rules.SecretLimits;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxCancellation;
import com.rechain.dao.voting.box.BoxCancellation.Failure;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.electorate.freeze.lease.FreezeLease;
import com.rechain.dao.voting.box.electorate.freeze.lease.LeaseLostException;
import com.rechain.dao.voting.box.electorate.freeze.lease.LeasedWrites;
import com.rechain.dao.voting.box.electorate.freeze.source.ElectorateSink;
import com.rechain.dao.voting.box.electorate.freeze.source.ElectorateSource;
import com.rechain.dao.voting.box.electorate.freeze.source.NumberedFlow;
import com.rechain.dao.voting.box.electorate.freeze.source.WeightSource;
import com.rechain.dao.voting.box.electorate.store.ElectorateBlock;
import com.rechain.dao.voting.box.electorate.store.Voter;
import com.rechain.dao.voting.box.electorate.store.VoterSpaceRows;
import com.rechain.dao.voting.log.store.LogRecordRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Writes one electorate under its lease: replaces the rows of an earlier attempt, marks the
 * electorate as READY, opens the box and appends the event. Use a new writer for each attempt.
 */
final class ElectorateWriter implements ElectorateSink {
    private final FreezeLease lease;
    private final Box box;
    private final UUID proposalId;
    private final Context context;
    private final LeasedWrites writes;
    private final ElectorateTotals totals = new ElectorateTotals();
    private boolean delegated;

    /** The beans that all writers share. */
    record Context(
            Primary primary,
            Outbox outbox,
            SecretVoteSetup elections,
            ElectorateConfig config,
            Clock clock) {}

    ElectorateWriter(FreezeLease lease, Box box, Context context) {
        this.lease = lease;
        this.box = box;
        this.context = context;
        proposalId = box.proposalId();
        ElectorateConfig config = context.config();
        writes =
                new LeasedWrites(
                        lease,
                        context.primary(),
                        config.lease(),
                        config.chunkSize(),
                        context.clock());
    }

    /** Writes the electorate and opens the vote, or returns why it can never open. */
    Optional<Failure> freeze(WeightSource weights) {
        ElectorateSource source = weights.open(lease, box, context.config().pageSize());
        if (lease.attempts() > 1) {
            clear();
        }
        source.copyTo(this);
        boolean listed = listVotersIfFew();
        source.invitees().forEach(totals::add);
        writes.writeInChunks(
                source.invitees(),
                (connection, chunk) -> FrozenInviteeRows.insert(connection, proposalId, chunk));
        boolean secret = box.rules().isSecret();
        Optional<Failure> failure = secret ? checkSecretVote() : Optional.empty();
        return failure.or(
                () -> finish(weights, source, listed, secret ? prepareElection() : _ -> 0));
    }

    /** Deletes the rows of all attempts, and cancels the vote. */
    void cancel(Failure failure) {
        clear();
        writes.transact(
                connection -> BoxCancellation.fail(connection, context.outbox(), box, failure));
    }

    @Override
    public void keepLease() {
        writes.keepLease();
    }

    @Override
    public void writeFlows(List<NumberedFlow> flows) {
        delegated |= !flows.isEmpty();
        writes.writeInChunks(
                flows, (connection, chunk) -> FrozenFlowRows.insert(connection, proposalId, chunk));
    }

    @Override
    public void writeVoters(List<Voter> voters) {
        voters.forEach(totals::add);
        writes.writeInChunks(
                voters,
                (connection, chunk) -> FrozenEntryRows.insert(connection, proposalId, chunk));
    }

    private void clear() {
        int maxRows = context.config().chunkSize();
        int deleted;
        do {
            deleted = writes.transact(connection -> clear(connection, maxRows));
        } while (deleted == maxRows);
    }

    /** Deletes up to {@code limit} rows of each table; returns the largest number. */
    private int clear(Connection connection, int limit) throws SQLException {
        int entries = FrozenEntryRows.clear(connection, proposalId, limit);
        int flows = FrozenFlowRows.clear(connection, proposalId, limit);
        int invitees = FrozenInviteeRows.clear(connection, proposalId, limit);
        int credentials = context.elections().clearCredentials(connection, proposalId, limit);
        return Math.max(Math.max(entries, credentials), Math.max(flows, invitees));
    }

    /**
     * Records in voter_space that these voters have a vote in the space, if they are few; returns
     * whether it did. Larger electorates are recorded after the vote opens. A row without an
     * electorate entry is harmless.
     */
    private boolean listVotersIfFew() {
        int maxVoters = Math.min(context.config().chunkSize(), SecretLimits.VOTERS);
        boolean few = totals.voters() > 0 && totals.voters() <= maxVoters;
        if (few) {
            List<UUID> ids = totals.sortedIds();
            context.primary()
                    .call(connection -> VoterSpaceRows.add(connection, box.spaceId(), ids));
        }
        return few;
    }

    private Optional<Failure> checkSecretVote() {
        if (!SecretLimits.allow(totals.voters(), totals.totalWeight())) {
            return Optional.of(Failure.TOO_LARGE);
        }
        return context.elections().canBeOpened(box)
                ? Optional.empty()
                : Optional.of(Failure.TRUSTEES_LEFT);
    }

    /** Stores a secret vote's credentials, and returns the write that stores its election keys. */
    private SqlFunction<Connection, ?> prepareElection() {
        SecretVoteSetup.PendingElection election = context.elections().prepare(box);
        writes.writeInChunks(totals.sortedIds(), election::addCredentials);
        // Flush the buffered credentials first, because the election contains their hash.
        writes.transact(_ -> 0);
        return election.complete(HexFormat.of().formatHex(totals.merkleRoot()));
    }

    private Optional<Failure> finish(
            WeightSource weights,
            ElectorateSource source,
            boolean votersListed,
            SqlFunction<Connection, ?> election) {
        Instant now = context.clock().instant();
        Optional<Failure> tooLate = weights.missedDeadline(box, now);
        if (tooLate.isPresent()) {
            return tooLate;
        }
        ElectorateReady ready = ElectorateReady.of(lease, totals, source.scale(), now);
        VoteRecord record =
                ready.logRecord(source.invitees().size())
                        .with("proxies", totals.votersWithoutOwnWeight());
        writes.finish(
                connection ->
                        FrozenEntryRows.markReady(connection, lease, totals, source.scale(), now),
                connection -> {
                    openBox(connection, source, votersListed);
                    context.outbox().append(ElectorateReady.TYPE, proposalId, ready);
                    LogRecordRows.append(connection, source.described(record));
                    election.apply(connection);
                    return now;
                });
        return Optional.empty();
    }

    private void openBox(Connection connection, ElectorateSource source, boolean votersListed)
            throws SQLException {
        ElectorateBlock block = source.block();
        if (block != null) {
            FrozenEntryRows.setBlock(connection, proposalId, block);
        }
        if (delegated) {
            FrozenFlowRows.markDelegated(connection, proposalId);
        }
        if (!source.invitees().isEmpty()) {
            FrozenInviteeRows.markHasInvitees(connection, proposalId);
        }
        if (!BoxRows.markOpen(connection, proposalId, votersListed)) {
            throw new LeaseLostException(proposalId);
        }
    }
}
