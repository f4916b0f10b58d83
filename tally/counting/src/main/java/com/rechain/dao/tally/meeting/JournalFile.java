package com.rechain.dao.tally.meeting;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.json.Sha256;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A meeting's attendance log as it is archived. It is append-only, so it also contains the lines
 * that were undone, and the lines that undo them.
 *
 * @param entries in the order in which they were entered
 */
public record JournalFile(List<Entry> entries) {

    /**
     * A line of the file.
     *
     * @param undoes the number, from 1, of the earlier line that this one repeats and cancels
     * @param postponed whether postponing the meeting canceled that line, rather than an officer
     * @param carriedFrom the earlier meeting in which a proxy was given
     */
    public record Entry(
            JournalLine line,
            @Nullable Integer undoes,
            boolean postponed,
            @Nullable UUID carriedFrom) {

        /** An ordinary line. */
        public static Entry of(JournalLine line) {
            return new Entry(line, null, false, null);
        }

        /** The RFC 8785 text. An ordinary line has no extra fields. */
        public String canonical() {
            ObjectNode json = line.json();
            if (undoes != null) {
                json.put("undoes", undoes);
            }
            if (postponed) {
                json.put("postponed", true);
            }
            if (carriedFrom != null) {
                json.put("carriedFrom", carriedFrom.toString());
            }
            return CanonicalJson.text(json);
        }
    }

    public JournalFile {
        entries = List.copyOf(entries);
    }

    public int size() {
        return entries.size();
    }

    /** The file as it was when it had {@code size} lines. */
    public JournalFile first(int size) {
        return new JournalFile(entries.subList(0, size));
    }

    /** The lines that have not been undone. */
    public Journal journal() {
        return journal(_ -> true);
    }

    /** The lines in effect if only the entries that match {@code isMade} existed. */
    public Journal journal(Predicate<Entry> isMade) {
        Set<Integer> undone =
                entries.stream()
                        .filter(isMade)
                        .flatMap(entry -> Stream.ofNullable(entry.undoes()))
                        .collect(Collectors.toSet());
        return new Journal(
                IntStream.range(0, size())
                        .filter(index -> !undone.contains(index + 1))
                        .mapToObj(entries::get)
                        .filter(entry -> entry.undoes() == null && isMade.test(entry))
                        .map(Entry::line)
                        .toList());
    }

    public String text() {
        return entries.stream()
                .map(entry -> entry.canonical() + "\n")
                .collect(Collectors.joining());
    }

    public String hash() {
        return Sha256.hex(text());
    }
}
