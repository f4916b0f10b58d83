package com.rechain.dao.platform.cache.spec;

import com.rechain.dao.platform.lease.AnnouncementLease;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * The declaration of a cache: its keys, values, lifetimes, tags and loader.
 *
 * @param name the name in metrics, in Redis keys and for operators
 * @param keys what the keys mean, and how they are written
 * @param values what the values mean, and whether instances share them
 * @param ttl the longest time that an entry may stay in a tier, in case its invalidation is lost;
 *     shortened at random by up to a tenth, so that entries loaded together do not expire together
 * @param negativeTtl the same for keys without a value
 * @param maximumBytes the memory that the cache may use in one process; keys that are read often
 *     stay (W-TinyLFU)
 * @param tags gives the tags of a key; invalidating one of them invalidates the entry. In Redis the
 *     entry is stored in the slot of its first tag
 * @param edgeTags the kinds of tags whose invalidation is sent to the edge, because public
 *     responses made from this cache carry them
 * @param loader loads a value from its source
 * @param staleIfPrimaryDown if the primary is down, return the replica's value even if it was
 *     invalidated, but never an older one than the reader has seen
 * @param keptUnderLease whether a process keeps a value beyond {@code ttl} while it has missed no
 *     invalidation
 * @param warmed how many of the most-read keys are loaded in advance
 */
public record CacheSpec<K, V>(
        String name,
        Keys<K> keys,
        Values<V> values,
        Duration ttl,
        Duration negativeTtl,
        long maximumBytes,
        Function<K, List<String>> tags,
        Set<String> edgeTags,
        Loader<K, V> loader,
        boolean staleIfPrimaryDown,
        boolean keptUnderLease,
        int warmed) {

    /** The meaning of the keys, and how they are written and parsed. */
    public record Keys<K>(String meaning, Function<K, String> text, Function<String, K> parse) {}

    /**
     * The meaning of the values. With a codec, all instances share them through Redis. Without one,
     * each process has its own, each of the size that {@code bytes} gives.
     */
    public record Values<V>(String meaning, Optional<Codec<V>> codec, ToIntFunction<V> bytes) {}

    public static <K, V> Builder<K, V> named(String name) {
        return new Builder<>(name);
    }

    public boolean isShared() {
        return values.codec().isPresent();
    }

    /** How long {@code entry} may live; shortened at random by up to a tenth. */
    public Duration lifetime(CacheEntry<V> entry) {
        Duration whole = entry.value() == null ? negativeTtl : ttl;
        return whole.minusMillis(ThreadLocalRandom.current().nextLong(whole.toMillis() / 10 + 1));
    }

    /** How long a process may keep {@code entry} at most. */
    public Duration lifetimeInProcess(CacheEntry<V> entry) {
        Duration usual = lifetime(entry);
        return keptUnderLease && entry.value() != null
                ? usual.plus(AnnouncementLease.MAX_CACHE_AGE)
                : usual;
    }

    /** Builds a declaration. */
    @SuppressWarnings("NullAway.Init") // build() checks them
    public static final class Builder<K, V> {
        private final String name;
        private Keys<K> keys;
        private Values<V> values;
        private Duration ttl;
        private Duration negativeTtl;
        private long maximumBytes;
        private Function<K, List<String>> tags;
        private Set<String> edgeTags = Set.of();
        private Loader<K, V> loader;
        private boolean oldWithoutPrimary;
        private boolean keptUnderLease;
        private int warmed;

        private Builder(String name) {
            this.name = name;
        }

        /** The keys. {@code parse} must read what their {@code toString} writes. */
        public Builder<K, V> keyedBy(String meaning, Function<String, K> parse) {
            keys = new Keys<>(meaning, Object::toString, parse);
            return this;
        }

        /** Values that all instances share through Redis. */
        public Builder<K, V> sharing(String meaning, Codec<V> codec) {
            values =
                    new Values<>(
                            meaning,
                            Optional.of(codec),
                            value -> codec.encode().apply(value).length);
            return this;
        }

        /** Values that each process loads for itself, each of about {@code bytes}. */
        public Builder<K, V> holding(String meaning, int bytes) {
            return holding(meaning, _ -> bytes);
        }

        /**
         * Values that each process loads for itself, of about the size that {@code bytes} gives.
         */
        public Builder<K, V> holding(String meaning, ToIntFunction<V> bytes) {
            values = new Values<>(meaning, Optional.empty(), bytes);
            return this;
        }

        public Builder<K, V> expiringAfter(Duration longest) {
            ttl = longest;
            return this;
        }

        public Builder<K, V> cachingAbsenceFor(Duration longest) {
            negativeTtl = longest;
            return this;
        }

        public Builder<K, V> limitedToBytes(long bytes) {
            maximumBytes = bytes;
            return this;
        }

        /** The tags of a key. The first one decides the slot in Redis. */
        public Builder<K, V> taggedBy(Function<K, List<String>> tagging) {
            tags = tagging;
            return this;
        }

        /** The kinds of tags whose invalidation is sent to the edge. */
        public Builder<K, V> purgingAtTheEdge(String... kinds) {
            edgeTags = Set.of(kinds);
            return this;
        }

        public Builder<K, V> loadedBy(Loader<K, V> source) {
            loader = source;
            return this;
        }

        /**
         * If the primary is down, return what the replica has. That is the data that remains if the
         * primary does not come back. Use it for everything that is read from the database.
         */
        public Builder<K, V> oldWithoutPrimary() {
            oldWithoutPrimary = true;
            return this;
        }

        /**
         * Keeps values ten minutes longer while the instance has missed no invalidation. Every
         * change must then invalidate them.
         */
        public Builder<K, V> keptUnderLease() {
            keptUnderLease = true;
            return this;
        }

        /** Loads this many of the most-read keys at the start and after a flush. */
        public Builder<K, V> warmed(int count) {
            warmed = count;
            return this;
        }

        public CacheSpec<K, V> build() {
            return new CacheSpec<>(
                    name,
                    Objects.requireNonNull(keys, "keyedBy"),
                    Objects.requireNonNull(values, "sharing or holding"),
                    Objects.requireNonNull(ttl, "expiringAfter"),
                    Objects.requireNonNullElse(negativeTtl, ttl),
                    maximumBytes,
                    Objects.requireNonNull(tags, "taggedBy"),
                    edgeTags,
                    Objects.requireNonNull(loader, "loadedBy"),
                    oldWithoutPrimary,
                    keptUnderLease,
                    warmed);
        }
    }
}
