package com.rechain.dao.voting.log.sequencer;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.ShardSlot;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.log.LogEntry;
import com.rechain.dao.tally.log.MerkleTree;
import com.rechain.dao.tally.note.Checkpoint;
import com.rechain.dao.tally.note.NoteKey;
import com.rechain.dao.voting.log.LogSigner;
import com.rechain.dao.voting.log.store.LogEntryRows;
import com.rechain.dao.voting.log.store.LogHead;
import com.rechain.dao.voting.log.store.LogHeadRows;
import com.rechain.dao.voting.log.store.LogQueueRows;
import com.rechain.dao.voting.log.store.LogQueueRows.QueuedEntries;
import com.rechain.dao.voting.support.PublicLog;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** The log stays one sequence when sequencers race or stop, and says so when it loses entries. */
@QuarkusTest
class SequencerIT {
    @Inject Primary primary;
    @Inject LogSigner signer;

    @Test
    void sequencersThatAllBelieveTheyLeadLogEachEntryOnceAndInOrder() throws Exception {
        List<LogEntry> entries = PublicLog.entries(900);
        Map<Long, Set<String>> roots = new ConcurrentHashMap<>();
        AtomicBoolean done = new AtomicBoolean();
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            Callable<Void> rival = () -> withoutLease(done, roots);
            List<Future<Void>> rivals = List.of(threads.submit(rival), threads.submit(rival));
            try {
                for (int from = 0; from < entries.size(); from += 10) {
                    queue(entries.subList(from, from + 10));
                }
                PublicLog.proof(entries.getLast());
            } finally {
                done.set(true);
            }
            for (Future<Void> one : rivals) {
                one.get();
            }
        }

        assertThat(checkedLog())
                .filteredOn(entry -> entry.proposalId().equals(entries.getFirst().proposalId()))
                .isEqualTo(entries);
        assertThat(roots.values()).isNotEmpty().allMatch(ofSize -> ofSize.size() == 1);
    }

    @Test
    void entriesOfASequencerThatStoppedBeforeItSignedKeepTheirPositions() {
        List<LogEntry> entries = PublicLog.entries(5);
        Votes.await(() ->
                primary.call(connection ->
                                EntryPlacement.place(
                                        connection,
                                        LogHeadRows.find(connection).tree().size(),
                                        entries.subList(0, 3)))
                        .isPresent());
        long position =
                primary.call(connection -> LogEntryRows.position(connection, entries.getFirst()))
                        .orElseThrow();

        queue(entries);

        PublicLog.proof(entries.getLast());
        assertThat(PublicLog.proof(entries.getFirst()).index()).isEqualTo(position);
        assertThat(checkedLog()).containsOnlyOnceElementsOf(entries);
    }

    @Test
    void aSequencerThatStartsWithAnotherKeySignsWithoutANewEntry() {
        PublicLog.grow(primary, 1);
        Checkpoint last = PublicLog.checkpoint();
        String ofAnotherKey = last.text() + "\n— " + last.origin() + " " + "A".repeat(91) + "=\n";
        update(
                "UPDATE log_head SET checkpoint = ? WHERE lane = 0 AND size = ?",
                ofAnotherKey,
                last.size());
        Sequencer started =
                new Sequencer(
                        new LogOriginTracker("localhost:8080", signer, () -> {}),
                        signer,
                        ShardSlot.COUNT);

        Votes.await(() -> {
            primary.call(started::step);
            return primary.call(LogHeadRows::find)
                    .signed()
                    .note()
                    .signatureBy(signer.checkpointKey(last.origin()))
                    .isPresent();
        });

        assertThat(PublicLog.checkpoint().origin()).isEqualTo(last.origin());
    }

    @Test
    void aLeaseKeepsOthersOutUntilItEnds() {
        PublicLog.note();
        update(
                "UPDATE log_head SET leader = ?, lease_until = '2999-01-01' WHERE lane = 0",
                Ids.next());
        boolean taken = primary.call(connection -> LogHeadRows.takeLease(connection, Ids.next()));
        List<LogEntry> entries = PublicLog.entries(1);
        queue(entries);

        update("UPDATE log_head SET lease_until = '2000-01-01' WHERE lane = 0");

        assertThat(taken).isFalse();
        assertThat(PublicLog.proof(entries.getFirst()).includes(entries.getFirst())).isTrue();
    }

    @Test
    void afterAFailoverThatLostEntriesTheLogGoesOnUnderANewOrigin() {
        PublicLog.grow(primary, 1);
        LogHead before = primary.call(LogHeadRows::find);
        NoteKey oldKey = PublicLog.key("checkpoints");
        PublicLog.grow(primary, 300);
        // The second time shows that the sequencer has taken note of the first.
        PublicLog.grow(primary, 1);
        long size = before.tree().size();

        primary.transact(connection -> {
            Sql.of("UPDATE log_head SET size = ?, subtrees = ?, checkpoint = ? WHERE lane = 0")
                    .with(size, before.tree().state(), before.signed().note().toString())
                    .update(connection);
            Sql.of("DELETE FROM log_node WHERE lane = 0 AND position >= ? >> (8 * level)", size)
                    .update(connection);
            return Sql.of("DELETE FROM log_entry WHERE lane = 0 AND position >= ?", size)
                    .update(connection);
        });
        PublicLog.grow(primary, 2);

        assertThat(PublicLog.checkpoint().origin())
                .isNotEqualTo(oldKey.name())
                .matches("localhost:8080/log/[0-9a-f]{8}");
        assertThat(PublicLog.note().signatureBy(PublicLog.key("checkpoints"))).isPresent();
        assertThat(given().get("/log/keys").<List<String>>path("checkpoints.key"))
                .contains(oldKey.toString());
        assertThat(checkedLog()).hasSizeGreaterThan((int) size);
    }

    private Void withoutLease(AtomicBoolean done, Map<Long, Set<String>> roots) {
        Sequencer rival =
                new Sequencer(
                        new LogOriginTracker("rival.example", signer, () -> {}),
                        signer,
                        ShardSlot.COUNT);
        while (!done.get()) {
            primary.call(connection -> {
                LogHead head = LogHeadRows.find(connection);
                List<QueuedEntries> batch = LogQueueRows.oldest(connection, 3);
                if (head.signed() == null || batch.isEmpty()) {
                    return false;
                }
                roots.computeIfAbsent(head.signed().size(), _ -> ConcurrentHashMap.newKeySet())
                        .add(head.signed().checkpoint().root());
                return rival.log(connection, head, batch);
            });
        }
        return null;
    }

    /** All entries of the newest checkpoint, which must be their root. */
    private List<LogEntry> checkedLog() {
        Checkpoint checkpoint = PublicLog.checkpoint();
        List<LogEntry> entries =
                primary.call(connection -> LogEntryRows.range(connection, 0, checkpoint.size()));
        assertThat(entries).hasSize((int) checkpoint.size());
        assertThat(MerkleTree.root(entries.stream().map(LogEntry::leafHash).toList()))
                .isEqualTo(checkpoint.rootHash());
        return entries;
    }

    private void queue(List<LogEntry> entries) {
        primary.call(connection -> {
            LogQueueRows.add(connection, entries);
            return entries;
        });
    }

    private void update(String sql, Object... values) {
        Sql.of(sql, values).update(primary);
    }
}
