package com.rechain.dao.perf.check.reconcile;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Counts the events of one type per effect (see {@link Event}). An event may be delivered several
 * times, so only distinct event ids count.
 */
record EventCount(String type, Map<String, Set<String>> idsByEffect, long records) {

    static EventCount of(List<Event> events, String type) {
        Map<String, Set<String>> ids = new TreeMap<>();
        long records = 0;
        for (Event event : events) {
            if (event.type().equals(type)) {
                ids.computeIfAbsent(event.effect(), _ -> new TreeSet<>()).add(event.eventId());
                records++;
            }
        }
        return new EventCount(type, ids, records);
    }

    /** Reports every effect without an event or with several. */
    void requireOnceEach(Collection<String> effects, Mismatches mismatches) {
        for (String effect : effects) {
            int times = idsByEffect.getOrDefault(effect, Set.of()).size();
            mismatches.require(times == 1, "%s for %s exists %d times", type, effect, times);
        }
        mismatches.countChecked("events " + type, effects.size());
        long different = idsByEffect.values().stream().mapToLong(Set::size).sum();
        mismatches.countChecked("events delivered again", records - different);
    }

    /** Reports every event whose effect is not stored. */
    void requireNoOthers(Collection<String> effects, Mismatches mismatches) {
        Set<String> known = Set.copyOf(effects);
        for (String effect : idsByEffect.keySet()) {
            mismatches.require(
                    known.contains(effect), "%s exists for %s, which is not stored", type, effect);
        }
    }
}
