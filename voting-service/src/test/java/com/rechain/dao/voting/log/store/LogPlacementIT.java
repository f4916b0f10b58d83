package com.rechain.dao.voting.log.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.record.MeetingRecords;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

@QuarkusTest
class LogPlacementIT {
    @Inject Primary primary;
    @Inject Invalidations invalidations;

    @Test
    void onShardsItReturnsOnlyOnceTheRecordHasItsPosition() {
        UUID id = Ids.next();
        List<VoteRecord.Kind> kinds = List.of(VoteRecord.Kind.RESULT, VoteRecord.Kind.CANCELED);
        LogPositionWaiter placement = new LogPositionWaiter(primary, invalidations, true);
        primary.transact(
                connection -> LogRecordRows.append(connection, MeetingRecords.canceled(id, null)));
        var entry =
                primary.call(connection ->
                                LogRecordRows.find(connection, id, VoteRecord.Kind.CANCELED))
                        .orElseThrow();

        Votes.await(() -> placement.awaitPositions(id, kinds));

        Optional<Long> position =
                primary.call(connection -> LogEntryRows.position(connection, entry));
        assertThat(position).isPresent();
    }
}
