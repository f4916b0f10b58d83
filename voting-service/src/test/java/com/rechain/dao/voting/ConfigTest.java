package com.rechain.dao.voting;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.voting.box.electorate.freeze.ElectorateConfig;
import com.rechain.dao.voting.casting.writer.queue.BallotWriterConfig;
import com.rechain.dao.voting.counting.closing.ClosingConfig;
import com.rechain.dao.voting.counting.tally.TallyConfig;
import com.rechain.dao.voting.overview.stream.StreamConfig;
import io.quarkus.runtime.configuration.DurationConverter;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the default time limits and batch sizes fit together. */
class ConfigTest {
    @Test
    void ballotsAreBatchedForMillisecondsAndAnsweredWithinASecond() {
        BallotWriterConfig config = defaults(BallotWriterConfig.class);

        assertThat(config.writers()).isEqualTo(2);
        assertThat(config.queue()).isEqualTo(500);
        assertThat(config.batch()).isEqualTo(200);
        assertThat(config.linger()).isEqualTo(Duration.ofMillis(2));
        assertThat(config.companyWait()).isEqualTo(Duration.ofMillis(130));
        assertThat(config.deadline()).isEqualTo(Duration.ofMillis(900));
        assertThat(config.counterShards()).isEqualTo(8);
        assertThat(config.drain()).isEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void electoratesAreFetchedInLargePagesAndWrittenInChunks() {
        ElectorateConfig config = defaults(ElectorateConfig.class);

        assertThat(config.every()).isEqualTo(Duration.ofSeconds(1));
        assertThat(config.pageSize()).isEqualTo(5000);
        assertThat(config.chunkSize()).isEqualTo(1000);
        assertThat(config.lease()).isEqualTo(Duration.ofSeconds(15));
        assertThat(config.firstPause()).isEqualTo(Duration.ofMillis(250));
        assertThat(config.longestPause()).isEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void aTallyIsAtMostASecondOldAndAnnouncedOnceASecond() {
        TallyConfig config = defaults(TallyConfig.class);

        assertThat(config.cached()).isEqualTo(Duration.ofMillis(500));
        assertThat(config.announceEvery()).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void streamsAreUpdatedOnceASecondAndNeverSilentForLong() {
        StreamConfig config = defaults(StreamConfig.class);

        assertThat(config.pause()).isEqualTo(Duration.ofSeconds(1));
        assertThat(config.refresh()).isEqualTo(Duration.ofSeconds(5));
        // CloudFront waits for 30 s, the web app for 45, load balancers for 60.
        assertThat(config.heartbeat()).isEqualTo(Duration.ofSeconds(15));
        assertThat(config.max()).isEqualTo(5_000);
        assertThat(config.maxPerAccount()).isEqualTo(20);
        assertThat(config.maxPerAddress()).isEqualTo(500);
    }

    @ParameterizedTest
    @ValueSource(strings = {"DAO_STREAMS_MAX", "DAO_STREAMS_MOST"})
    void theLimitsOfStreamsHaveTwoNames(String name) {
        StreamConfig config =
                configured(
                        StreamConfig.class,
                        Map.of(name, "7", name + "_PER_ACCOUNT", "2", name + "_PER_ADDRESS", "3"));

        assertThat(config.max()).isEqualTo(7);
        assertThat(config.maxPerAccount()).isEqualTo(2);
        assertThat(config.maxPerAddress()).isEqualTo(3);
    }

    @Test
    void theGraceOutlastsTheDeadlineOfABallot() {
        ClosingConfig config = defaults(ClosingConfig.class);

        assertThat(config.every()).isEqualTo(Duration.ofSeconds(1));
        assertThat(config.batch()).isEqualTo(50);
        assertThat(config.grace()).isGreaterThan(defaults(BallotWriterConfig.class).deadline());
    }

    private static <T> T defaults(Class<T> mapping) {
        return configured(mapping, Map.of());
    }

    private static <T> T configured(Class<T> mapping, Map<String, String> variables) {
        return new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withSources(new EnvConfigSource(variables, 300))
                .withConverter(Duration.class, 100, new DurationConverter())
                .withMapping(mapping)
                .build()
                .getConfigMapping(mapping);
    }
}
