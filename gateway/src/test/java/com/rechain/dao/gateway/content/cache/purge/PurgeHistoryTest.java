package com.rechain.dao.gateway.content.cache.purge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PurgeHistoryTest {
    private final PurgeHistory purges = new PurgeHistory();

    @Test
    void aPurgeConcernsResponsesWithOneOfItsTags() {
        long before = purges.count();

        purges.purge(List.of("proposal:1"));

        assertThat(purges.purgedSince(before, "proposals", "proposal:1")).isTrue();
        assertThat(purges.purgedSince(before, "proposal:2")).isFalse();
    }

    @Test
    void aPurgeDoesNotConcernLaterRequests() {
        purges.purge(List.of("proposal:1"));
        long after = purges.count();

        assertThat(purges.purgedSince(after, "proposal:1")).isFalse();
        purges.purge(List.of("proposal:1"));
        assertThat(purges.purgedSince(after, "proposal:1")).isTrue();
    }

    @Test
    void everythingCanBePurged() {
        long before = purges.count();

        purges.purgeAll();

        assertThat(purges.purgedSince(before)).isTrue();
        assertThat(purges.purgedSince(purges.count())).isFalse();
    }

    @Test
    void tooManyTagsToRememberPurgeEverything() {
        long before = purges.count();

        for (int i = 0; i < 50_001; i++) {
            purges.purge(List.of("tag:" + i));
        }

        assertThat(purges.purgedSince(before, "kept")).isTrue();
        assertThat(purges.purgedSince(purges.count(), "tag:7")).isFalse();
    }

    @Test
    void tagsAreReadFromAHeader() {
        assertThat(PurgeHistory.tags("proposal:1, space:2,,proposals "))
                .containsExactly("proposal:1", "space:2", "proposals");
        assertThat(PurgeHistory.tags(" ")).isEmpty();
        assertThat(PurgeHistory.tags(null)).isEmpty();
    }
}
