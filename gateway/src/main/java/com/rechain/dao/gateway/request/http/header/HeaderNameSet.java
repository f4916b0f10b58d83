package com.rechain.dao.gateway.request.http.header;

import io.netty.util.AsciiString;
import java.util.Set;

/**
 * A fixed set of header names that ignores case. Every header of every request is looked up here,
 * so it uses the hash that Netty has already computed and creates no strings.
 */
final class HeaderNameSet {
    private final CharSequence[] slots;

    private HeaderNameSet(int size) {
        this.slots = new CharSequence[size];
    }

    static HeaderNameSet of(String... names) {
        // At most a quarter full, so that a miss usually ends at the first slot.
        HeaderNameSet set = new HeaderNameSet(Integer.highestOneBit(names.length) * 8);
        for (String name : Set.of(names)) {
            set.slots[set.slot(name)] = AsciiString.of(name);
        }
        return set;
    }

    boolean contains(CharSequence name) {
        return slots[slot(name)] != null;
    }

    /** The slot that holds {@code name}, or the empty slot where it would go. */
    private int slot(CharSequence name) {
        int mask = slots.length - 1;
        int at = AsciiString.hashCode(name) & mask;
        while (slots[at] != null && !AsciiString.contentEqualsIgnoreCase(slots[at], name)) {
            at = at + 1 & mask;
        }
        return at;
    }
}
