package com.rechain.dao.voting.box.electorate.freeze;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.ElectoratePage;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import com.rechain.dao.platform.time.ExponentialBackoff;
import com.rechain.dao.tally.rules.SecretLimits;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxCancellation;
import com.rechain.dao.voting.box.BoxPublished;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.Boxes;
import com.rechain.dao.voting.box.VoteChanges;
import com.rechain.dao.voting.box.electorate.store.Voter;
import com.rechain.dao.voting.box.electorate.store.VoterSpaceRows;
import com.rechain.dao.voting.box.meeting.Floors;
import com.rechain.dao.voting.log.store.LogRecordRows;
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
import java.util.function.Function;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Freezes one electorate at a time: reads it from user-service, replaces the rows of an earlier
 * attempt, marks it as READY, opens the box and announces it. Any number of instances may do this
 * at once, because only the holder of the lease can write.
 */
@ApplicationScoped
public class ElectorateFreezer {
    private static final Logger LOG = Logger.getLogger(ElectorateFreezer.class);

    private final Primary primary;
    private final ElectorateApi users;
    private final Boxes boxes;
    private final Floors floors;
    private final Outbox outbox;
    private final SecretVoteSetup elections;
    private final ElectorateConfig config;
    private final ExponentialBackoff pause;
    private final MeterRegistry metrics;
    private final Clock clock;
    private final Invalidations invalidations;

    ElectorateFreezer(
            Primary primary,
            @RestClient ElectorateApi users,
            Boxes boxes,
            Floors floors,
            Outbox outbox,
            SecretVoteSetup elections,
            ElectorateConfig config,
            MeterRegistry metrics,
            Clock clock,
            Invalidations invalidations) {
        this.invalidations = invalidations;
        this.primary = primary;
        this.users = users;
        this.boxes = boxes;
        this.floors = floors;
        this.outbox = outbox;
        this.elections = elections;
        this.config = config;
        this.pause = new ExponentialBackoff(config.firstPause(), config.longestPause());
        this.metrics = metrics;
        this.clock = clock;
    }

    /**
     * Tries to freeze the electorates that have been due longest; returns whether more may be due.
     */
    public boolean freezeSome() {
        List<Lease> due = primary.call(connection -> LeaseRows.due(connection, clock.instant()));
        for (Lease lease : due) {
            if (take(lease)) {
                attempt(lease);
            }
        }
        return due.size() == LeaseRows.AT_ONCE;
    }

    /** Tries to freeze the electorate of a new box, unless that has been tried before. */
    public void freezeNew(BoxPublished published) {
        Box box = published.box();
        Lease lease =
                new Lease(
                        box.proposalId(),
                        box.spaceId(),
                        Ids.next(),
                        box.startsAt(),
                        1,
                        published.weightDecimals());
        if (take(lease)) {
            boxes.keep(box);
            attempt(lease);
        }
    }

    private boolean take(Lease lease) {
        Instant now = clock.instant();
        return primary.call(
                connection -> LeaseRows.take(connection, lease, now, now.plus(config.lease())));
    }

    private void attempt(Lease lease) {
        try {
            freeze(lease, box(lease));
            invalidations.now(List.of(VoteChanges.tag(lease.proposalId())));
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
        LeasedWrites writes = new LeasedWrites(lease, primary, config, clock);
        FlowResolver source = new FlowResolver(users, config, meetingTerms(box));
        if (lease.attempts() > 1) {
            clear(lease, writes);
        }
        VoteScale scale = source.scale(lease, box, lease.fixedDecimals());
        List<FrozenInvitee> invitees = source.invitees(lease, box, scale);
        BigInteger invited =
                invitees.stream()
                        .map(FrozenInvitee::weight)
                        .reduce(BigInteger.ZERO, BigInteger::add);
        FrozenFlows flows = source.flows(lease, box, scale, invited, writes::keepLease);
        copy(lease, writes, flows);
        ElectorateTotals totals =
                copyEntries(lease, writes, after -> source.page(lease, scale, after), flows);
        boolean listed = listVotersIfFew(lease, totals);
        invitees.forEach(totals::add);
        writes.inChunks(
                invitees,
                (connection, _, chunk) ->
                        FrozenInviteeRows.insert(connection, lease.proposalId(), chunk));
        Optional<BoxCancellation.Failure> failure =
                box.rules().isSecret() ? whyNotSecret(box, totals) : Optional.empty();
        if (failure.isPresent()) {
            LOG.warnf(
                    "The secret vote on proposal %s is canceled before it opens: %s",
                    box.proposalId(), failure.get());
            writes.transact(
                    connection -> BoxCancellation.fail(connection, outbox, box, failure.get()));
            return;
        }
        finish(
                lease,
                writes,
                source,
                listed,
                scale.scale(),
                flows,
                totals,
                invitees.size(),
                box.rules().isSecret() ? election(writes, box, totals) : _ -> 0);
    }

    private Optional<BoxCancellation.Failure> whyNotSecret(Box box, ElectorateTotals totals) {
        if (!SecretLimits.allow(totals.voters(), totals.totalWeight())) {
            return Optional.of(BoxCancellation.Failure.TOO_LARGE);
        }
        return elections.canBeOpened(box)
                ? Optional.empty()
                : Optional.of(BoxCancellation.Failure.TRUSTEES_LEFT);
    }

    /** Stores the credentials, and returns the write that stores the election. */
    private SqlFunction<Connection, ?> election(
            LeasedWrites writes, Box box, ElectorateTotals totals) {
        SecretVoteSetup.PendingElection election = elections.prepare(box);
        writes.inChunks(
                totals.sortedIds(),
                (connection, _, chunk) -> election.addCredentials(connection, chunk));
        // The election has the hash of the credentials, so all of them must be made first.
        writes.transact(_ -> 0);
        return election.complete(HexFormat.of().formatHex(totals.merkleRoot()));
    }

    private @Nullable MeetingTerms meetingTerms(Box box) {
        MeetingPart part = box.meeting();
        return part == null
                ? null
                : new MeetingTerms(
                        box, part, floors.read(part.meetingId()).orElseThrow().journal());
    }

    private Box box(Lease lease) {
        return boxes.find(lease.proposalId())
                .orElseThrow(() ->
                        new IllegalStateException("the proposal has an electorate but no box"));
    }

    private void clear(Lease lease, LeasedWrites writes) {
        int most = config.chunkSize();
        int deleted;
        do {
            deleted = writes.transact(connection -> clear(connection, lease.proposalId(), most));
        } while (deleted == most);
    }

    /** Deletes up to {@code limit} rows of each table; returns the largest number. */
    private int clear(Connection connection, UUID proposalId, int limit) throws SQLException {
        int entries = FrozenEntryRows.clear(connection, proposalId, limit);
        int flows = FrozenFlowRows.clear(connection, proposalId, limit);
        int invitees = FrozenInviteeRows.clear(connection, proposalId, limit);
        int credentials = elections.clearCredentials(connection, proposalId, limit);
        return Math.max(Math.max(entries, credentials), Math.max(flows, invitees));
    }

    private static void copy(Lease lease, LeasedWrites writes, FrozenFlows flows) {
        writes.inChunks(
                flows.all(),
                (connection, from, chunk) ->
                        FrozenFlowRows.insert(connection, lease.proposalId(), from, chunk));
    }

    /**
     * The voters of a larger electorate are listed after it has opened. A row does no harm without
     * an entry.
     */
    private boolean listVotersIfFew(Lease lease, ElectorateTotals totals) {
        boolean few =
                totals.voters() > 0
                        && totals.voters() <= Math.min(config.chunkSize(), SecretLimits.VOTERS);
        if (few) {
            primary.call(connection ->
                    VoterSpaceRows.add(connection, lease.spaceId(), totals.sortedIds()));
        }
        return few;
    }

    private static ElectorateTotals copyEntries(
            Lease lease,
            LeasedWrites writes,
            Function<@Nullable UUID, ElectoratePage> pages,
            FrozenFlows flows) {
        ElectorateTotals totals = new ElectorateTotals();
        UUID after = null;
        do {
            writes.keepLease();
            ElectoratePage page = pages.apply(after);
            List<Voter> voters = flows.voters(page, after);
            voters.forEach(totals::add);
            writes.inChunks(
                    voters,
                    (connection, _, chunk) ->
                            FrozenEntryRows.insert(connection, lease.proposalId(), chunk));
            after = page.next();
        } while (after != null);
        return totals;
    }

    private void finish(
            Lease lease,
            LeasedWrites writes,
            FlowResolver source,
            boolean votersListed,
            WeightScale scale,
            FrozenFlows flows,
            ElectorateTotals totals,
            int invitees,
            SqlFunction<Connection, ?> election) {
        Instant now = clock.instant();
        writes.finish(
                connection -> FrozenEntryRows.ready(connection, lease, totals, scale, now),
                connection -> {
                    if (!flows.all().isEmpty()) {
                        FrozenFlowRows.markDelegated(connection, lease.proposalId());
                    }
                    if (invitees > 0) {
                        FrozenInviteeRows.mark(connection, lease.proposalId());
                    }
                    if (!BoxRows.begin(connection, lease.proposalId(), votersListed)) {
                        throw new LeaseLostException(lease.proposalId());
                    }
                    ElectorateReady ready = ready(lease, totals, scale, now);
                    outbox.append(ElectorateReady.TYPE, lease.proposalId(), ready);
                    LogRecordRows.append(
                            connection,
                            source.described(
                                    ready.logRecord(invitees).with("proxies", totals.proxies())));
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

    private void count(String outcome) {
        metrics.counter("dao.electorates", "outcome", outcome).increment();
    }
}
