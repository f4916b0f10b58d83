package com.rechain.dao.voting.support;

import static io.restassured.RestAssured.given;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.log.LogEntry;
import com.rechain.dao.tally.note.Checkpoint;
import com.rechain.dao.tally.note.InclusionProof;
import com.rechain.dao.tally.note.NoteKey;
import com.rechain.dao.tally.note.SignedNote;
import com.rechain.dao.voting.log.store.LogQueueRows;
import io.restassured.response.Response;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/** Reads the public log of the service under test by its routes. */
public final class PublicLog {
    private PublicLog() {}

    public static SignedNote note() {
        return SignedNote.parse(await("/log/checkpoint").asString()).orElseThrow();
    }

    public static Checkpoint checkpoint() {
        return Checkpoint.in(note()).orElseThrow();
    }

    /** Waits until the entry is in the log. */
    public static InclusionProof proof(LogEntry entry) {
        return InclusionProof.parse(
                        await("/log/proof/" + entry.proposalId() + "/" + entry.hash()).asString())
                .orElseThrow();
    }

    /** The newest key of {@code checkpoints} or {@code receipts}. */
    public static NoteKey key(String use) {
        note();
        return NoteKey.parse(given().get("/log/keys").path(use + "[-1].key")).orElseThrow();
    }

    /** Entries of a vote that does not exist. */
    public static List<LogEntry> entries(int count) {
        UUID proposalId = Ids.next();
        return IntStream.range(0, count)
                .mapToObj(n -> new LogEntry(proposalId, Sha256.hex("entry " + n)))
                .toList();
    }

    /** Queues new entries, and waits until they are in the log. */
    public static void grow(Primary primary, int count) {
        List<LogEntry> entries = entries(count);
        primary.call(connection -> {
            LogQueueRows.add(connection, entries);
            return entries;
        });
        proof(entries.getLast());
    }

    private static Response await(String path) {
        return Votes.awaitOk(() -> given().get(path));
    }
}
