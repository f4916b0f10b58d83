package com.rechain.dao.notification.mail.check;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Looks something up once for all mails of a batch, when the first of them needs it. A failure is
 * shared too, and delays only the mails that need the value.
 */
public final class BatchLookup<T> implements Supplier<T> {
    private final Supplier<T> lookup;
    private @Nullable T value;
    private @Nullable RuntimeException failure;

    private BatchLookup(Supplier<T> lookup) {
        this.lookup = lookup;
    }

    public static <T> Supplier<T> once(Supplier<T> lookup) {
        return new BatchLookup<>(lookup);
    }

    public static <K, T> Function<K, T> oncePerKey(Function<K, T> lookup) {
        Map<K, Supplier<T>> lookups = new ConcurrentHashMap<>();
        return id -> lookups.computeIfAbsent(id, _ -> once(() -> lookup.apply(id))).get();
    }

    @Override
    public synchronized T get() {
        if (failure != null) {
            throw failure;
        }
        if (value == null) {
            try {
                value = lookup.get();
            } catch (RuntimeException e) {
                failure = e;
                throw e;
            }
        }
        return value;
    }
}
