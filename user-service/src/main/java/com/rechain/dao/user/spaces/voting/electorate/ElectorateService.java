package com.rechain.dao.user.spaces.voting.electorate;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.core.weight.WeightCheckpoint;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.voting.electorate.ElectorateOutcome.Exported;
import com.rechain.dao.user.spaces.voting.electorate.ElectorateOutcome.NotYet;
import com.rechain.dao.user.spaces.voting.electorate.ElectorateOutcome.UnknownSpace;
import com.rechain.dao.user.spaces.voting.electorate.ElectorateView.Entry;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Exports the voters and their weights at a past instant. It first blocks later changes from taking
 * effect at or before that instant, so that all pages and repeated requests agree.
 */
@ApplicationScoped
public class ElectorateService {
    // Both steps use the primary key (space, account, time); the first is a loose index scan.
    private static final String PAGE =
            """
            SELECT c.account_id, c.weight
            FROM (
                SELECT account_id, MAX(effective_at) AS effective_at
                FROM weight_checkpoint
                WHERE space_id = ? AND account_id > ? AND effective_at <= ?
                GROUP BY account_id
                ORDER BY account_id
                LIMIT ?) AS latest
            JOIN weight_checkpoint c
                ON c.space_id = ? AND c.account_id = latest.account_id AND c.effective_at = latest.effective_at
            ORDER BY c.account_id\
            """;

    private static final String SCALE_AND_DELEGATIONS =
            """
            SELECT scale.weight_decimals, scale.weight_unit, EXISTS (SELECT 1 FROM delegation_set d WHERE d.space_id = roster.space_id)
            FROM roster LEFT JOIN weight_scale scale ON scale.space_id = roster.space_id AND scale.effective_at <= ?
            WHERE roster.space_id = ? ORDER BY scale.effective_at DESC LIMIT 1\
            """;

    private final WeightLedger ledger;
    private final Primary primary;
    private final Clock clock;

    ElectorateService(WeightLedger ledger, Primary primary, Clock clock) {
        this.ledger = ledger;
        this.primary = primary;
        this.clock = clock;
    }

    /** The weights at {@code at} of up to {@code limit} accounts with ids above {@code after}. */
    public ElectorateOutcome export(UUID spaceId, Instant at, @Nullable UUID after, int limit) {
        Instant now = clock.instant();
        if (!at.isBefore(now)) {
            return new NotYet(now);
        }
        if (!ledger.settle(spaceId, at)) {
            return new UnknownSpace();
        }
        return new Exported(page(spaceId, at, after == null ? Ids.BEFORE_ALL : after, limit));
    }

    /** The weight of an account in a space at {@code at}. No later change can alter it. */
    public Weight weight(UUID spaceId, UUID accountId, Instant at) {
        ledger.settle(spaceId, at);
        return primary.call(c -> WeightLedger.at(c, spaceId, accountId, at))
                .map(WeightCheckpoint::weight)
                .orElse(Weight.ZERO);
    }

    /** The weight of an account in a space immediately before {@code instant}. */
    public Weight weightBefore(UUID spaceId, UUID accountId, Instant instant) {
        Instant now = clock.instant();
        // The ledger cannot be settled in the future, and the caller's clock may be a little ahead.
        Instant end = instant.isAfter(now) ? now : instant;
        return weight(spaceId, accountId, end.minus(1, ChronoUnit.MICROS));
    }

    /** A lower bound of the total weight. Sums only the first 10,000 accounts, to stay fast. */
    public BigInteger leastTotal(UUID spaceId) {
        return page(spaceId, clock.instant(), Ids.BEFORE_ALL, 10_000).entries().stream()
                .map(entry -> entry.weight().value())
                .reduce(BigInteger.ZERO, BigInteger::add);
    }

    private ElectorateView page(UUID spaceId, Instant at, UUID after, int limit) {
        Sql page = Sql.of(PAGE, spaceId, after, at, limit, spaceId);
        List<Entry> scanned = page.list(primary, ElectorateService::entry);
        List<Entry> voters = scanned.stream().filter(entry -> !entry.weight().isZero()).toList();
        UUID next = scanned.size() < limit ? null : scanned.getLast().userId();
        SqlFunction<ResultSet, ElectorateView> view =
                row -> {
                    WeightScale scale = WeightScale.read(row);
                    return new ElectorateView(
                            at, voters, next, scale.decimals(), scale.unit(), row.getBoolean(3));
                };
        return Sql.of(SCALE_AND_DELEGATIONS, at, spaceId).first(primary, view).orElseThrow();
    }

    private static Entry entry(ResultSet row) throws SQLException {
        return new Entry(Columns.id(row, "account_id"), WeightLedger.weight(row));
    }
}
