package com.rechain.dao.gateway.admission.rate;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.gateway.admission.rate.RateLimitBuckets.Key;
import com.rechain.dao.gateway.support.Configs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class RateLimitBucketsTest {
    private static final RateLimitsConfig SHIPPED = Configs.defaults(RateLimitsConfig.class);
    private static final Key ADA = new Key(RequestKind.POSTS, RateLimitScope.ACCOUNT, "ada");
    private static final Key HALL = new Key(RequestKind.POSTS, RateLimitScope.ADDRESS, "192.0.2.1");

    private final List<RateLimitBuckets> gateways = new ArrayList<>();
    private final List<String> messages = new ArrayList<>();
    private final RateLimitBuckets buckets = gateway(SHIPPED);
    // The time of a machine can be anywhere, and overflows.
    private long now = Long.MAX_VALUE - 1_000;

    @Test
    void theQuotaCanBeUsedAtOnceAndComesBackEvenly() {
        assertThat(allowed(500, buckets, ADA)).isEqualTo(120);
        assertThat(buckets.take(ADA).delay()).isEqualTo(Duration.ofMillis(500));

        pass(Duration.ofSeconds(10));
        assertThat(allowed(500, buckets, ADA)).isEqualTo(20);

        pass(Duration.ofMinutes(30));
        assertThat(allowed(500, buckets, ADA)).isEqualTo(120);
    }

    @Test
    void refusedRequestsDoNotUseUpTheLimitOfTheAddress() {
        allowed(100_000, buckets, ADA, HALL);

        assertThat(allowed(5_000, buckets, HALL)).isEqualTo(3_000 - 120);
    }

    @ParameterizedTest
    @EnumSource
    void fiveHundredPeopleAndOneWhoFloodsFitBehindOneAddress(RequestKind kind) {
        long flood =
                RateLimitScope.ACCOUNT.quota(kind, SHIPPED)
                        + RateLimitScope.PROGRAMS.quota(kind, SHIPPED);

        assertThat(RateLimitScope.ADDRESS.quota(kind, SHIPPED)).isGreaterThan(500 + flood);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 6})
    void theLimitHoldsForAllGatewaysTogether(int count) {
        IntStream.range(1, count).forEach(_ -> gateway(SHIPPED));
        Random random = new Random(count);

        long allowed = 0;
        for (int millis = 0; millis < Duration.ofMinutes(5).toMillis(); millis += 10) {
            allowed += allowed(1, gateways.get(random.nextInt(count)), ADA);
            pass(Duration.ofMillis(10));
        }

        // The quota at once and five times again, and what each gateway has not told yet.
        assertThat(allowed).isBetween(6 * 120L - 1, 6 * 120L + count * 6L);
    }

    @Test
    void aCallerWithFewRequestsCausesNoMessage() {
        allowed(5, buckets, ADA, HALL);

        assertThat(messages).isEmpty();
    }

    @Test
    void noCallerWaitsLongerThanTheWindow() {
        IntStream.range(0, 5)
                .forEach(_ -> buckets.receive("other POSTS ACCOUNT ada 1000000000000"));

        assertThat(buckets.take(ADA).delay()).isEqualTo(Duration.ofMinutes(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "other SONGS ACCOUNT ada 6", "other POSTS ACCOUNT ada six"})
    void aMessageOfAnotherVersionIsIgnored(String message) {
        buckets.receive(message);

        assertThat(allowed(500, buckets, ADA)).isEqualTo(120);
    }

    @Test
    void oneRefusalOfAWindowIsLogged() {
        allowed(120, buckets, ADA);
        assertThat(buckets.take(ADA).isFirst()).isTrue();
        assertThat(buckets.take(ADA).isFirst()).isFalse();

        pass(Duration.ofMinutes(1));
        allowed(120, buckets, ADA);
        assertThat(buckets.take(ADA).isFirst()).isTrue();
    }

    @Test
    void theFactorMultipliesALimit() {
        Map<String, String> settings = Map.of("dao.gateway.rate-limits.factor", "3");
        RateLimitBuckets wide = gateway(Configs.read(RateLimitsConfig.class, settings));

        assertThat(allowed(500, wide, ADA)).isEqualTo(360);
    }

    private RateLimitBuckets gateway(RateLimitsConfig config) {
        gateways.add(new RateLimitBuckets(config, () -> now, this::publish));
        return gateways.getLast();
    }

    private void publish(String message) {
        messages.add(message);
        gateways.forEach(gateway -> gateway.receive(message));
    }

    private void pass(Duration time) {
        now += time.toNanos();
    }

    private static long allowed(int requests, RateLimitBuckets at, Key... keys) {
        return IntStream.range(0, requests).filter(_ -> at.take(keys) == null).count();
    }
}
