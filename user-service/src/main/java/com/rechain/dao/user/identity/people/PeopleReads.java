package com.rechain.dao.user.identity.people;

import com.rechain.dao.platform.cache.CacheRegistry;
import com.rechain.dao.platform.cache.TieredCache;
import com.rechain.dao.platform.cache.spec.BatchLoader;
import com.rechain.dao.platform.cache.spec.CacheSpec;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.replica.Versioned;
import com.rechain.dao.platform.storage.replica.freshness.Freshness;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.account.lookup.AccountReads;
import com.rechain.dao.user.identity.account.lookup.PublicAccountView;
import com.rechain.dao.user.shared.text.Handle;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/** Reads public profiles from the cache or the replica. */
@Startup
@ApplicationScoped
class PeopleReads {
    private static final String SELECT_PEOPLE =
            "SELECT id, handle, display_name, avatar, status, created_at, wallet_chain_id, wallet_address FROM account";

    private static final int ENTRY_BYTES = 300;
    private static final long MAX_BYTES = 16L << 20;

    private final TieredCache<UUID, PublicAccountView> cache;
    private final BatchLoader<UUID, PublicAccountView> loader = this::load;
    private final ReplicaReads reads;
    private final Freshness freshness;

    PeopleReads(CacheRegistry caches, ReplicaReads reads, Freshness freshness) {
        this.reads = reads;
        this.freshness = freshness;
        cache =
                caches.create(
                        CacheSpec.<UUID, PublicAccountView>named("people")
                                .keyedBy("an account's id", UUID::fromString)
                                .holding("its handle, name and picture", ENTRY_BYTES)
                                .expiringAfter(Duration.ofSeconds(30))
                                .keptUnderLease()
                                .limitedToBytes(MAX_BYTES)
                                .taggedBy(id -> List.of(PublicAccountView.tag(id)))
                                .loadedBy(loader.single())
                                .oldWithoutPrimary()
                                .build());
    }

    /** The person with this handle. */
    Optional<PublicAccountView> find(Handle handle) {
        return reads.read(c ->
                Sql.of(SELECT_PEOPLE)
                        .where("handle = ?", handle.text())
                        .first(c, AccountReads::publicView));
    }

    /** The people with these ids, sorted by id. Unknown ids are left out. */
    List<PublicAccountView> find(List<UUID> ids) {
        List<UUID> sorted =
                ids.stream()
                        .sorted(Comparator.comparing(Ids::toBytes, Arrays::compareUnsigned))
                        .toList();
        return List.copyOf(
                freshness
                        .fromCache(requiredMicros ->
                                cache.getAll(sorted, requiredMicros, _ -> true, loader))
                        .values());
    }

    private Versioned<Map<UUID, PublicAccountView>> load(List<UUID> ids, long requiredMicros) {
        Sql people = Sql.of(SELECT_PEOPLE).where("id IN ").inList(ids);
        return reads.read(
                requiredMicros,
                c ->
                        people.list(c, AccountReads::publicView).stream()
                                .collect(
                                        Collectors.toMap(PublicAccountView::id, person -> person)));
    }
}
