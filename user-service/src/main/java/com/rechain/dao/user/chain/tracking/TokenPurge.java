package com.rechain.dao.user.chain.tracking;

import com.rechain.dao.platform.background.schedule.DueWork;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import com.rechain.dao.user.chain.Chains;
import com.rechain.dao.user.chain.reading.HoldingRows;
import com.rechain.dao.user.chain.reading.ReadingRows;
import com.rechain.dao.user.chain.token.SpacesOfToken;
import com.rechain.dao.user.chain.token.TokenAddressRows;
import com.rechain.dao.user.chain.token.TokenRows;
import io.quarkus.scheduler.Scheduled;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/**
 * Deletes expired balance snapshots (readings), and ERC-20 tokens that no space uses. Child rows
 * are deleted first, in batches, so the next run can resume an interrupted purge.
 */
@Singleton
class TokenPurge {
    private static final Duration UNUSED_TOKEN_RETENTION = Duration.ofDays(7);

    private final Chains chains;
    private final SpacesOfToken use;
    private final Primary primary;
    private final DueWork work;
    private final Clock clock;

    TokenPurge(Chains chains, SpacesOfToken use, Primary primary, DueWork work, Clock clock) {
        this.chains = chains;
        this.use = use;
        this.primary = primary;
        this.work = work;
        this.clock = clock;
    }

    @Scheduled(
            every = "1h",
            delayed = "35m",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void purge() {
        if (!chains.isEmpty()) {
            purgeAt(clock.instant());
        }
    }

    void purgeAt(Instant now) {
        Instant cutoff = now.minus(UNUSED_TOKEN_RETENTION);
        for (UUID id : primary.call(c -> TokenRows.askedBefore(c, cutoff))) {
            boolean isUsed =
                    primary.call(c -> TokenRows.find(c, id)).filter(use::hasSpace).isPresent();
            if (!isUsed && primary.call(c -> TokenRows.hide(c, id, cutoff))) {
                primary.call(c -> ReadingRows.supersede(c, id, Ids.BEFORE_ALL, now));
                delete(c -> TokenAddressRows.deleteSome(c, id), c -> TokenRows.delete(c, id));
            }
        }
        for (UUID id : primary.call(c -> ReadingRows.expire(c, now))) {
            delete(c -> HoldingRows.deleteSome(c, id), c -> ReadingRows.delete(c, id));
        }
    }

    private void delete(
            SqlFunction<Connection, Boolean> children, SqlFunction<Connection, Integer> parent) {
        work.drain(() -> primary.call(children));
        if (!work.isStopping()) {
            primary.call(parent);
        }
    }
}
