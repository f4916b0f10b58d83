package com.rechain.dao.platform.domain.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.platform.cache.CacheRegistry;
import com.rechain.dao.platform.trial.TrialSessions;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A cached membership does not outlast a change, however the instance learns of it. */
@QuarkusTest
class MemberChangesIT {
    private static final Duration LIMIT = Duration.ofSeconds(40);

    private final UUID ada = UUID.randomUUID();
    private final List<String> invalidated = new CopyOnWriteArrayList<>();
    @Inject MemberChanges changes;
    @Inject TrialSessions source;
    @Inject CacheRegistry caches;

    @BeforeEach
    void listen() {
        await().atMost(LIMIT).until(changes::isCacheUsable);
        caches.observe((tag, _) -> invalidated.add(tag));
    }

    @Test
    void aChangeWhoseAnnouncementWasLostIsFoundInTheList() {
        source.change(ada);

        await().atMost(LIMIT).until(() -> invalidated.contains(MemberChanges.tags(ada).getFirst()));
    }

    @Test
    void withoutTheListMemoryIsNotUsedAlthoughRedisWorks() {
        source.listMembers(false);
        try {
            await().atMost(LIMIT).until(() -> !changes.isCacheUsable());
        } finally {
            source.listMembers(true);
        }
    }

    @Test
    void aLargeImportInvalidatesAllMembersAtOnce() {
        changes.announce(Stream.generate(UUID::randomUUID).limit(501).toList(), false);

        assertThat(invalidated).contains(MemberChanges.tags(ada).getLast()).hasSizeLessThan(100);
    }
}
