package com.rechain.dao.platform.domain.userservice;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/** Splits a lookup into batches that the internal routes of other services accept. */
public final class BulkCalls {
    private static final int MAX_KEYS = 1_000;

    private BulkCalls() {}

    /** The combined results for all keys. Makes no call if there are no keys. */
    public static <K, V> List<V> of(Collection<K> keys, Function<List<K>, Collection<V>> call) {
        List<K> distinct = keys.stream().distinct().toList();
        List<V> answers = new ArrayList<>();
        for (int from = 0; from < distinct.size(); from += MAX_KEYS) {
            answers.addAll(
                    call.apply(distinct.subList(from, Math.min(distinct.size(), from + MAX_KEYS))));
        }
        return answers;
    }
}
