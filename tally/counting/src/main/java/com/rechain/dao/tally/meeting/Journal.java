package com.rechain.dao.tally.meeting;

import com.rechain.dao.tally.json.Sha256;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * A meeting's attendance log: who was checked in, and who held whose proxy, at any time.
 *
 * @param lines in the order in which they were entered
 */
public record Journal(List<JournalLine> lines) {

    public Journal {
        lines = List.copyOf(lines);
    }

    public int size() {
        return lines.size();
    }

    /** The journal as it was when it had {@code size} lines. */
    public Journal first(int size) {
        return new Journal(lines.subList(0, size));
    }

    public Set<UUID> inAt(Instant instant) {
        return inDuring(instant, instant);
    }

    /** The members who were checked in at any time in a period, both ends included. */
    public Set<UUID> inDuring(Instant from, Instant to) {
        Set<UUID> in = new HashSet<>();
        for (JournalLine line : until(to)) {
            if (line.kind() == JournalLine.Kind.IN) {
                in.add(line.memberId());
            } else if (line.kind() == JournalLine.Kind.OUT && !line.effectiveAt().isAfter(from)) {
                in.remove(line.memberId());
            }
        }
        return in;
    }

    /** Maps each represented member to the proxy holder. Checking in ends one's proxy. */
    public Map<UUID, UUID> proxiesAt(Instant instant) {
        Map<UUID, UUID> proxies = new HashMap<>();
        for (JournalLine line : until(instant)) {
            switch (line.kind()) {
                case PROXY -> proxies.put(line.memberId(), Objects.requireNonNull(line.holderId()));
                case IN, PROXY_ENDED -> proxies.remove(line.memberId());
                case OUT -> {}
            }
        }
        return proxies;
    }

    /** The text of the archived {@link JournalFile}, if no line was undone or carried over. */
    public String text() {
        return lines.stream().map(line -> line.canonical() + "\n").collect(Collectors.joining());
    }

    public String hash() {
        return Sha256.hex(text());
    }

    private List<JournalLine> until(Instant last) {
        return lines.stream()
                .filter(line -> !line.effectiveAt().isAfter(last))
                .sorted(Comparator.comparing(JournalLine::effectiveAt))
                .toList();
    }
}
