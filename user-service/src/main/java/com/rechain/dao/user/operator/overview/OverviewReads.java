package com.rechain.dao.user.operator.overview;

import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.chain.node.Blocks;
import com.rechain.dao.user.chain.Chain;
import com.rechain.dao.user.chain.Chains;
import com.rechain.dao.user.operator.overview.OverviewView.ChainState;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Counts accounts and spaces on the replica, and asks each chain for its newest block. */
@ApplicationScoped
class OverviewReads {
    private static final long NODE_TIMEOUT_SECONDS = 2;
    private static final String TOTALS =
            """
            SELECT (SELECT COUNT(*) FROM account WHERE status = 'ACTIVE'),
                (SELECT COUNT(*) FROM account WHERE status = 'SUSPENDED'),
                (SELECT COUNT(*) FROM space), (SELECT COUNT(*) FROM space WHERE visibility = 'PUBLIC')\
            """;

    private final ReplicaReads reads;
    private final Chains chains;

    OverviewReads(ReplicaReads reads, Chains chains) {
        this.reads = reads;
        this.chains = chains;
    }

    OverviewView read() {
        List<CompletableFuture<ChainState>> pending =
                chains.all().stream().map(OverviewReads::fetchState).toList();
        List<ChainState> states = pending.stream().map(CompletableFuture::join).toList();
        return reads.read(c -> Sql.of(TOTALS).first(c, row -> view(row, states))).orElseThrow();
    }

    private static OverviewView view(ResultSet row, List<ChainState> chains) throws SQLException {
        return new OverviewView(
                row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4), chains);
    }

    private static CompletableFuture<ChainState> fetchState(Chain chain) {
        return CompletableFuture.supplyAsync(
                        () -> Blocks.latest(chain.nodes()), Thread::startVirtualThread)
                .orTimeout(NODE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .handle((block, _) ->
                        new ChainState(
                                chain.id(), chain.name(), block == null ? null : block.time()));
    }
}
