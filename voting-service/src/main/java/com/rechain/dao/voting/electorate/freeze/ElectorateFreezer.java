package com.rechain.dao.voting.electorate.freeze;

import com.rechain.dao.platform.event.outbox.Outbox;
import com.rechain.dao.platform.sql.Primary;
import com.rechain.dao.platform.sql.SqlFunction;
import com.rechain.dao.platform.time.ExponentialBackoff;
import com.rechain.dao.platform.userservice.ElectorateApi.ElectoratePage;
import com.rechain.dao.platform.weight.WeightScale;
import com.rechain.dao.tally.rules.SecretLimits;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxCancellation;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.electorate.Voter;
import com.rechain.dao.voting.log.store.LogRecordRows;
import com.rechain.dao.voting.secret.CredentialRows;
import com.rechain.dao.voting.secret.ElectionSetup;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jboss.logging.Logger;

/**
 * Freezes one electorate at a time: reads it from user-service, replaces the rows of an earlier
 * attempt, marks it as READY, opens the box and announces it. Any number of instances may do this
 * at once, because only the holder of the lease can write.
 */
@ApplicationScoped
public class ElectorateFreezer {
    private static final Logger LOG = Logger.getLogger(ElectorateFreezer.class);

    private final Primary primary;
    private final FlowResolver source;
    private final Outbox outbox;
    private final ElectionSetup elections;
    private final ElectorateConfig config;
    private final ExponentialBackoff pause;
    private final MeterRegistry metrics;
    private final Clock clock;

    ElectorateFreezer(
            Primary primary,
            FlowResolver source,
            Outbox outbox,
            ElectionSetup elections,
            ElectorateConfig config,
            MeterRegistry metrics,
            Clock clock) {
        this.primary = primary;
        this.source = source;
        this.outbox = outbox;
        this.elections = elections;
        this.config = config;
        this.pause = new ExponentialBackoff(config.firstPause(), config.longestPause());
        this.metrics = metrics;
        this.clock = clock;
    }

    /** Tries to freeze the electorate that has been due longest; returns false if none is due. */
    public boolean freezeNext() {
        Instant now = clock.instant();
        Optional<Lease> lease =
                primary.call(connection -> LeaseRows.due(connection, now)).stream()
                        .map(due -> take(due, now))
                        .flatMap(Optional::stream)
                        .findFirst();
        lease.ifPresent(this::attempt);
        return lease.isPresent();
    }

    private Optional<Lease> take(UUID due, Instant now) {
        return primary.transact(
                connection -> LeaseRows.take(connection, due, now, now.plus(config.lease())));
    }

    private void attempt(Lease lease) {
        try {
            freeze(lease, box(lease));
            count("frozen");
        } catch (LeaseLostException e) {
            LOG.warn(e.getMessage());
            count("lost");
        } catch (RuntimeException e) {
            LOG.warnf(
                    "Failed to freeze the electorate of proposal %s; will retry: %s",
                    lease.proposalId(), e.toString());
            count("failed");
            Instant next = clock.instant().plus(pause.after(lease.attempts()));
            primary.transact(connection -> {
                LeaseRows.giveBack(connection, lease, next);
                return next;
            });
        }
    }

    private void freeze(Lease lease, Box box) {
        if (lease.attempts() > 1) {
            clear(lease);
        }
        VoteScale scale =
                source.scale(
                        lease,
                        box,
                        primary.call(c -> FrozenEntryRows.fixedDecimals(c, lease.proposalId()))
                                .orElse(null));
        List<FrozenInvitee> invitees = source.invitees(lease, box, scale);
        BigInteger invited =
                invitees.stream()
                        .map(FrozenInvitee::weight)
                        .reduce(BigInteger.ZERO, BigInteger::add);
        FrozenFlows flows =
                source.flows(lease, box, scale, invited, () -> writes(lease).transact(_ -> 0));
        copy(lease, flows);
        ElectorateTotals totals = copyEntries(lease, scale, flows);
        invitees.forEach(totals::add);
        writes(lease)
                .inChunks(
                        invitees,
                        (connection, _, chunk) ->
                                FrozenInviteeRows.insert(connection, lease.proposalId(), chunk));
        Optional<BoxCancellation.Failure> failure =
                box.rules().isSecret() ? whyNotSecret(box, totals) : Optional.empty();
        if (failure.isPresent()) {
            LOG.warnf(
                    "The secret vote on proposal %s is canceled before it opens: %s",
                    box.proposalId(), failure.get());
            writes(lease)
                    .transact(connection ->
                            BoxCancellation.fail(connection, outbox, box, failure.get()));
            return;
        }
        finish(
                lease,
                scale.scale(),
                flows,
                totals,
                invitees.size(),
                box.rules().isSecret() ? election(lease, box, totals) : _ -> 0);
    }

    private Optional<BoxCancellation.Failure> whyNotSecret(Box box, ElectorateTotals totals) {
        if (!SecretLimits.allow(totals.voters(), totals.totalWeight())) {
            return Optional.of(BoxCancellation.Failure.TOO_LARGE);
        }
        return elections.canBeOpened(box)
                ? Optional.empty()
                : Optional.of(BoxCancellation.Failure.TRUSTEES_LEFT);
    }

    /** Stores the credentials, and returns what stores the election. */
    private SqlFunction<Connection, ?> election(Lease lease, Box box, ElectorateTotals totals) {
        ElectionSetup.Prepared election = elections.prepare(box);
        writes(lease)
                .inChunks(
                        totals.sortedIds(),
                        (connection, _, chunk) ->
                                CredentialRows.add(
                                        connection, box.proposalId(), election.credentials(chunk)));
        return election.complete(HexFormat.of().formatHex(totals.merkleRoot()));
    }

    private Box box(Lease lease) {
        return primary.call(connection -> BoxRows.find(connection, lease.proposalId()))
                .orElseThrow(() ->
                        new IllegalStateException("the proposal has an electorate but no box"));
    }

    private void clear(Lease lease) {
        int most = config.chunkSize();
        int deleted;
        do {
            deleted =
                    writes(lease)
                            .transact(connection -> clear(connection, lease.proposalId(), most));
        } while (deleted == most);
    }

    /** Deletes up to {@code limit} rows of each table; returns the largest number. */
    private static int clear(Connection connection, UUID proposalId, int limit)
            throws SQLException {
        int entries = FrozenEntryRows.clear(connection, proposalId, limit);
        int flows = FrozenFlowRows.clear(connection, proposalId, limit);
        int invitees = FrozenInviteeRows.clear(connection, proposalId, limit);
        int credentials = CredentialRows.clear(connection, proposalId, limit);
        return Math.max(Math.max(entries, credentials), Math.max(flows, invitees));
    }

    private void copy(Lease lease, FrozenFlows flows) {
        writes(lease)
                .inChunks(
                        flows.all(),
                        (connection, from, chunk) ->
                                FrozenFlowRows.insert(connection, lease.proposalId(), from, chunk));
    }

    private ElectorateTotals copyEntries(Lease lease, VoteScale scale, FrozenFlows flows) {
        ElectorateTotals totals = new ElectorateTotals();
        UUID after = null;
        do {
            ElectoratePage page = source.page(lease, scale, after);
            List<Voter> voters = flows.voters(page, after);
            voters.forEach(totals::add);
            writes(lease)
                    .inChunks(
                            voters,
                            (connection, _, chunk) ->
                                    FrozenEntryRows.insert(connection, lease.proposalId(), chunk));
            after = page.next();
        } while (after != null);
        return totals;
    }

    private void finish(
            Lease lease,
            WeightScale scale,
            FrozenFlows flows,
            ElectorateTotals totals,
            int invitees,
            SqlFunction<Connection, ?> election) {
        Instant now = clock.instant();
        writes(lease)
                .transact(connection -> {
                    FrozenEntryRows.ready(connection, lease.proposalId(), totals, scale, now);
                    if (!flows.all().isEmpty()) {
                        FrozenFlowRows.markDelegated(connection, lease.proposalId());
                    }
                    if (invitees > 0) {
                        FrozenInviteeRows.mark(connection, lease.proposalId());
                    }
                    if (!BoxRows.move(
                            connection, lease.proposalId(), BoxState.WAITING, BoxState.OPEN)) {
                        throw new LeaseLostException(lease.proposalId());
                    }
                    ElectorateReady ready = ready(lease, totals, scale, now);
                    outbox.append(ElectorateReady.TYPE, lease.proposalId(), ready);
                    LogRecordRows.append(connection, ready.logRecord(invitees));
                    election.apply(connection);
                    return now;
                });
    }

    private static ElectorateReady ready(
            Lease lease, ElectorateTotals totals, WeightScale scale, Instant now) {
        return new ElectorateReady(
                lease.proposalId(),
                lease.spaceId(),
                lease.takenAt(),
                totals.voters(),
                totals.totalWeight().toString(),
                scale.decimals(),
                scale.unit(),
                HexFormat.of().formatHex(totals.merkleRoot()),
                now);
    }

    private LeasedWrites writes(Lease lease) {
        return new LeasedWrites(lease, primary, config, clock);
    }

    private void count(String outcome) {
        metrics.counter("dao.electorates", "outcome", outcome).increment();
    }
}
