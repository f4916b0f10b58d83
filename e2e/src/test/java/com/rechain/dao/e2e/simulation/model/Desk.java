package com.rechain.dao.e2e.simulation.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Who is in, and who holds whose proxy. */
public final class Desk {

    /** A proxy that waits for a second officer. */
    public record Entry(Name holder, Name enteredBy) {}

    /** All that the desk knows of one member. */
    public record Standing(boolean isIn, @Nullable Name holder, @Nullable Entry waiting) {}

    public final Set<Name> present = EnumSet.noneOf(Name.class);

    /** From each giver to the holder. */
    public final Map<Name, Name> proxies = new EnumMap<>(Name.class);

    public final Map<Name, Entry> waiting = new EnumMap<>(Name.class);

    /** How each member stood before each entry about them, the oldest first. */
    public final Map<Name, List<Standing>> earlier = new EnumMap<>(Name.class);

    /** A request that changes nothing makes no entry, and so leaves nothing to undo. */
    public void change(Name member, Runnable change) {
        Standing before = standing(member);
        change.run();
        if (!standing(member).equals(before)) {
            earlier.computeIfAbsent(member, _ -> new ArrayList<>()).add(before);
        }
    }

    /**
     * @param keepsProxy false if the member's earlier proxy has not come back, since it no longer
     *     fits
     */
    public void undo(Name member, boolean keepsProxy) {
        List<Standing> standings = earlier.getOrDefault(member, List.of());
        Rule.ORDER.require(!standings.isEmpty(), "an entry is undone that was never made", member);
        Standing before = standings.removeLast();
        endProxy(member);
        present.remove(member);
        if (before.isIn()) {
            present.add(member);
        }
        Optional.ofNullable(before.holder())
                .filter(_ -> keepsProxy)
                .ifPresent(holder -> proxies.put(member, holder));
        Optional.ofNullable(before.waiting()).ifPresent(entry -> waiting.put(member, entry));
    }

    public void give(Name giver, Name holder) {
        endProxy(giver);
        present.remove(giver);
        proxies.put(giver, holder);
    }

    /** An officer enters a proxy from paper. */
    public void enter(Name giver, Entry entry) {
        Entry earlier = waiting.get(giver);
        if (giver == entry.enteredBy()) {
            give(giver, entry.holder());
        } else if (proxies.get(giver) != entry.holder()
                && (earlier == null || earlier.holder() != entry.holder())) {
            proxies.remove(giver);
            waiting.put(giver, entry);
        }
    }

    public void confirm(Name giver, Name officer) {
        Entry entry = waiting.get(giver);
        if (entry != null) {
            Rule.ORDER.require(
                    entry.enteredBy() != officer,
                    "one officer enters and confirms a proxy",
                    officer);
            give(giver, entry.holder());
        }
    }

    /** After a postponement, the proxies stay. Steps do not undo what was before it. */
    public void sendHome() {
        present.clear();
        earlier.clear();
    }

    public void endProxy(Name giver) {
        proxies.remove(giver);
        waiting.remove(giver);
    }

    private Standing standing(Name member) {
        return new Standing(present.contains(member), proxies.get(member), waiting.get(member));
    }

    void requireSound(int limit) {
        for (Name holder : proxies.values()) {
            Rule.ORDER.require(
                    !proxies.containsKey(holder), "a holder has given their own proxy", proxies);
            Rule.ORDER.require(
                    Collections.frequency(proxies.values(), holder) <= limit,
                    "a holder has too many proxies",
                    proxies);
        }
    }
}
