package com.rechain.dao.perf.check.reconcile;

import com.rechain.dao.perf.request.RequestLine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The rule for every kind of write: an acknowledged one is stored once, a refused one is not, and
 * one without a clear response may be.
 *
 * @param kind such as {@code file}, for the messages
 */
record WriteAudit(String kind, List<RequestLine> writes, Mismatches mismatches) {
    void compare(List<? extends StoredWrites.Stored> stored) {
        Map<String, List<StoredWrites.Stored>> byContent =
                stored.stream().collect(Collectors.groupingBy(StoredWrites.Stored::content));
        for (RequestLine write : writes) {
            List<StoredWrites.Stored> found = byContent.getOrDefault(write.content(), List.of());
            boolean once =
                    found.size() == 1
                            && found.getFirst().id().equals(write.id())
                            && found.getFirst().readable();
            mismatches.require(
                    once || !write.acknowledged(),
                    "%s %s was acknowledged as %s but is stored as %s",
                    kind,
                    write.content(),
                    write.id(),
                    found);
        }
        requireNoOthers(
                stored.stream().map(StoredWrites.Stored::content).toList(), RequestLine::content);
        mismatches.countChecked(kind + "s", stored.size());
    }

    /** Reports each stored key that was never sent, or was sent only in refused writes. */
    void requireNoOthers(List<String> stored, Function<RequestLine, String> key) {
        Map<String, Boolean> allowed = new HashMap<>();
        writes.forEach(
                write -> allowed.merge(key.apply(write), !write.refused(), Boolean::logicalOr));
        for (String one : stored) {
            String why =
                    allowed.containsKey(one) ? "although it was refused" : "but was never sent";
            mismatches.require(
                    allowed.getOrDefault(one, false), "%s %s is stored %s", kind, one, why);
        }
    }
}
