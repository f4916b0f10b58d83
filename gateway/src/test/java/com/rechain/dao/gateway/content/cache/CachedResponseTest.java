package com.rechain.dao.gateway.content.cache;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.gateway.content.cache.purge.PurgeHistory;
import java.util.List;
import org.junit.jupiter.api.Test;

class CachedResponseTest {
    private final PurgeHistory purges = new PurgeHistory();

    @Test
    void aPurgeOfOneOfItsTagsOutdatesIt() {
        CachedResponse one = TestResponses.stored(purges.count(), "proposal:1", "proposals");
        CachedResponse other = TestResponses.stored(purges.count(), "proposal:2");

        purges.purge(List.of("proposal:1"));

        assertThat(one.isOutdated(purges)).isTrue();
        assertThat(one.isOutdated(purges)).as("checked again").isTrue();
        assertThat(other.isOutdated(purges)).isFalse();
    }

    @Test
    void itStaysGoodUntilOneOfItsTagsIsPurged() {
        CachedResponse response = TestResponses.stored(purges.count(), "proposal:1");

        purges.purge(List.of("space:9"));
        assertThat(response.isOutdated(purges)).isFalse();

        purges.purge(List.of("proposal:1"));
        assertThat(response.isOutdated(purges)).isTrue();
    }

    @Test
    void aPurgeDuringTheFetchOutdatesTheResponseThatArrivesLater() {
        long requestedAt = purges.count();
        purges.purge(List.of("proposal:1"));

        CachedResponse response = TestResponses.stored(requestedAt, "proposal:1");

        assertThat(response.isOutdated(purges)).isTrue();
    }
}
