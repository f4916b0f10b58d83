package com.rechain.dao.voting.box.meeting;

import com.rechain.dao.tally.meeting.Journal;
import com.rechain.dao.tally.meeting.JournalFile;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A meeting's check-in state: its journal (the log of arrivals, departures and proxies), and the
 * attendance and proxies derived from it. Immutable.
 */
public final class CheckInDeskState {
    /**
     * Members are hashed into this many buckets, so a new entry makes only a few clients reload.
     */
    private static final int BUCKETS = 64;

    public static final CheckInDeskState EMPTY = new CheckInDeskState(List.of());

    private final List<JournalEntry> entries;
    private final Set<Integer> undone;
    private final JournalFile file;
    private final Journal journal;
    private final Set<UUID> present;
    private final Map<UUID, UUID> holders;
    private final Map<UUID, JournalEntry> proxiesInForce = new HashMap<>();
    private final Map<UUID, JournalEntry> waiting = new HashMap<>();
    private final Map<Integer, JournalEntry> corrections = new LinkedHashMap<>();

    private CheckInDeskState(List<JournalEntry> entries) {
        this.entries = entries;
        undone =
                entries.stream()
                        .filter(JournalEntry::isUndo)
                        .map(entry -> Objects.requireNonNull(entry.undoes()))
                        .collect(Collectors.toSet());
        file = fileOf(entries);
        journal = file.journal();
        present = Set.copyOf(journal.inAt(Instant.MAX));
        holders = Map.copyOf(journal.proxiesAt(Instant.MAX));
        entries.stream().filter(entry -> !isUndone(entry.number())).forEach(this::apply);
    }

    /** Builds the archived journal. It omits pending entries, so undo references are renumbered. */
    private static JournalFile fileOf(List<JournalEntry> entries) {
        List<JournalFile.Entry> lines = new ArrayList<>();
        Map<Integer, Integer> positions = new HashMap<>();
        for (JournalEntry entry : entries) {
            if (!entry.isPending()) {
                Integer undoes = entry.undoes();
                lines.add(
                        new JournalFile.Entry(
                                entry.line(),
                                undoes == null ? null : positions.get(undoes),
                                entry.isPostponed(),
                                entry.carriedFrom()));
                positions.put(entry.number(), lines.size());
            }
        }
        return new JournalFile(lines);
    }

    private void apply(JournalEntry entry) {
        if (entry.isCorrection()) {
            corrections.put(entry.number(), entry);
        } else if (entry.correction() != null) {
            corrections.remove(entry.correction());
        } else if (!entry.isUndo()) {
            applyToProxies(entry);
        }
    }

    private void applyToProxies(JournalEntry entry) {
        UUID member = entry.line().memberId();
        if (entry.isPending() || entry.isProxy()) {
            waiting.remove(member);
        }
        if (entry.isProxy() && entry.isPending()) {
            waiting.put(member, entry);
        } else if (entry.isProxy() && entry.holderId().equals(holders.get(member))) {
            proxiesInForce.put(member, entry);
        }
    }

    public CheckInDeskState with(List<JournalEntry> more) {
        return more.isEmpty()
                ? this
                : new CheckInDeskState(Stream.concat(entries.stream(), more.stream()).toList());
    }

    public List<JournalEntry> entries() {
        return entries;
    }

    public int size() {
        return entries.size();
    }

    public boolean isUndone(int number) {
        return undone.contains(number);
    }

    /** Whether an entry is neither undone, nor an undo or the request for one. */
    public boolean isStanding(JournalEntry entry) {
        return entry.undoes() == null && !isUndone(entry.number());
    }

    /** The journal as it is archived. Log records refer to its size. */
    public JournalFile file() {
        return file;
    }

    /** The effective lines: all that are neither pending nor undone. */
    public Journal journal() {
        return journal;
    }

    public Set<UUID> present() {
        return present;
    }

    /** Maps each represented member to their current proxy holder. */
    public Map<UUID, UUID> proxyHolders() {
        return holders;
    }

    /** The proxies that a second officer has yet to confirm, keyed by the represented member. */
    public Map<UUID, JournalEntry> pendingProxies() {
        return Collections.unmodifiableMap(waiting);
    }

    /** The corrections that wait for a second officer, in the order of entry. */
    public Collection<JournalEntry> corrections() {
        return Collections.unmodifiableCollection(corrections.values());
    }

    /** The proxies that are in force or await confirmation, in the order of entry. */
    public List<JournalEntry> proxies() {
        return Stream.concat(proxiesInForce.values().stream(), waiting.values().stream())
                .sorted(Comparator.comparingInt(JournalEntry::number))
                .toList();
    }

    /**
     * For each bucket, the number of the last entry about one of its members or about the other
     * party to a member's proxy. A client reloads when its number changes.
     */
    public List<Integer> lastEntryByBucket() {
        int[] marks = new int[BUCKETS];
        Map<UUID, Set<Integer>> bucketsByMember = new HashMap<>();
        for (JournalEntry entry : entries) {
            Set<Integer> touched =
                    bucketsByMember.computeIfAbsent(entry.memberId(), CheckInDeskState::ownBucket);
            if (entry.isProxy()) {
                touched.add(bucketOf(entry.holderId()));
                bucketsByMember
                        .computeIfAbsent(entry.holderId(), CheckInDeskState::ownBucket)
                        .add(bucketOf(entry.memberId()));
            }
            touched.forEach(mark -> marks[mark] = entry.number());
        }
        return Arrays.stream(marks).boxed().toList();
    }

    private static Set<Integer> ownBucket(UUID memberId) {
        return new HashSet<>(Set.of(bucketOf(memberId)));
    }

    /** The member's bucket: an index into {@link #lastEntryByBucket}. */
    public static int bucketOf(UUID memberId) {
        return Math.floorMod(memberId.hashCode(), BUCKETS);
    }
}
