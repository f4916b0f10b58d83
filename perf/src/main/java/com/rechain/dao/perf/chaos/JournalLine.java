package com.rechain.dao.perf.chaos;

import com.rechain.dao.perf.platform.Sql;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.UUID;

/**
 * A line of a meeting's journal, which is its log of check-ins and proxies.
 *
 * @param kind {@code IN}, {@code OUT}, {@code PROXY} or {@code PROXY_ENDED}
 */
record JournalLine(String kind, UUID member) {

    /** Reads the lines, without proxies that wait for their confirmation. */
    static List<JournalLine> storedIn(Sql primary, UUID meeting) {
        return primary.list(
                "SELECT kind, member_id FROM voting.meeting_journal WHERE meeting_id = ? AND NOT pending",
                row -> {
                    ByteBuffer id = ByteBuffer.wrap(row.getBytes(2));
                    return new JournalLine(row.getString(1), new UUID(id.getLong(), id.getLong()));
                },
                meeting);
    }

    /** Describes each acknowledged line that is not stored once, and each other stored line. */
    static List<String> mismatches(Collection<JournalLine> acknowledged, List<JournalLine> stored) {
        List<String> mismatches = new ArrayList<>();
        for (JournalLine line : acknowledged) {
            int times = Collections.frequency(stored, line);
            if (times != 1) {
                mismatches.add(
                        "%s was acknowledged but is in the journal %d times"
                                .formatted(line, times));
            }
        }
        stored.stream()
                .filter(line -> !acknowledged.contains(line))
                .forEach(line ->
                        mismatches.add(line + " is in the journal but was not acknowledged"));
        return mismatches;
    }

    @Override
    public String toString() {
        return kind + " of member " + member;
    }
}
