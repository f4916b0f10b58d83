package com.rechain.dao.tally.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.ObjectReader;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Whether members can delegate their weight.
 *
 * @param depth how many times weight can be passed on: 0 for no delegation, 1 if only delegates
 *     vote with it, and up to {@link #DEEPEST} if delegates can pass it on
 * @param cap the most that a delegate can receive, as an amount or a share of all eligible weight;
 *     null for no limit
 */
public record DelegationRule(long depth, @Nullable Threshold cap) {

    public static final long DEEPEST = 8;

    /** Delegates vote with the weight that they receive, and do not pass it on. */
    public static final DelegationRule DIRECT = new DelegationRule(1, null);

    static Optional<DelegationRule> read(ObjectReader reader) {
        reader.only("depth", "cap", "mostOwners");
        Optional<Long> depth = reader.whole("depth", 0, DEEPEST);
        if (!reader.has("cap")) {
            return depth.map(maxDepth -> new DelegationRule(maxDepth, null));
        }
        Optional<Threshold> cap =
                reader.object("cap")
                        .map(given -> given.only("amount", "numerator", "denominator"))
                        .flatMap(Threshold::read);
        return depth.isEmpty() || cap.isEmpty()
                ? Optional.empty()
                : Optional.of(new DelegationRule(depth.get(), cap.get()));
    }

    void write(ObjectNode target) {
        target.put("depth", Long.toString(depth));
        if (cap != null) {
            cap.write(target.putObject("cap"));
        }
    }
}
