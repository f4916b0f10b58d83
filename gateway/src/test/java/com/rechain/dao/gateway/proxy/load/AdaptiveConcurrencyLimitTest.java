package com.rechain.dao.gateway.proxy.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdaptiveConcurrencyLimitTest {
    private static final long MILLI = 1_000_000;

    private final AdaptiveConcurrencyLimit limit =
            new AdaptiveConcurrencyLimit(8, 256, 100 * MILLI, 100 * MILLI);
    private long now;

    @Test
    void itStaysAtItsMaximumWhileResponsesAreInTime() {
        window(20, 5, 200);

        assertThat(limit.get()).isEqualTo(256);
    }

    @Test
    void itFallsIfTooManyResponsesAreLate() {
        window(20, 150, 200);

        assertThat(limit.get()).isEqualTo(180);
    }

    @Test
    void aTenthOfTheResponsesMayBeLate() {
        for (int i = 0; i < 18; i++) {
            limit.recordResponse(5 * MILLI, 200, now += MILLI);
        }
        limit.recordResponse(150 * MILLI, 200, now);
        limit.recordResponse(150 * MILLI, 200, now += 100 * MILLI);

        assertThat(limit.get()).isEqualTo(256);
    }

    @Test
    void itDoesNotFallWithFewRequestsInFlight() {
        for (int i = 0; i < 10; i++) {
            window(20, 400, 3);
        }

        assertThat(limit.get()).isEqualTo(256);
    }

    @Test
    void aStandingQueueLowersALimitThatIsFarFromBeingUsed() {
        for (int i = 0; i < 10; i++) {
            window(20, 250, 100);
        }
        window(20, 400, 100);
        assertThat(limit.get()).isEqualTo(256);

        for (int i = 0; i < 4; i++) {
            window(20, 400, 100);
        }

        assertThat(limit.get()).isBetween(32, 60);
    }

    @Test
    void itNeverFallsBelowItsMinimum() {
        for (int i = 0; i < 100; i++) {
            window(20, 400, limit.get());
        }

        assertThat(limit.get()).isEqualTo(8);
    }

    @Test
    void itRisesStepByStepWhileItIsInUse() {
        for (int i = 0; i < 100; i++) {
            window(20, 400, limit.get());
        }
        for (int i = 0; i < 11; i++) {
            window(20, 5, limit.get());
        }

        assertThat(limit.get()).isEqualTo(18);
    }

    @Test
    void itRisesFasterWhileItIsNotInUse() {
        for (int i = 0; i < 100; i++) {
            window(20, 400, limit.get());
        }

        for (int i = 0; i < 40; i++) {
            window(20, 5, 2);
        }

        assertThat(limit.get()).isEqualTo(256);
    }

    @Test
    void aReportedOverloadCountsAsLate() {
        for (int i = 0; i < 20; i++) {
            limit.recordOverload(200, now += 10 * MILLI);
        }

        assertThat(limit.get()).isLessThan(256);
    }

    /**
     * The simulated server has four workers that need 10 ms each, so it can do 400 requests a
     * second.
     */
    @ParameterizedTest
    @ValueSource(ints = {600, 1_200, 4_000})
    void underOverloadThroughputStaysHighAndWaitsStayShort(int offered) {
        Served served = serve(offered, limit);

        assertThat(served.inTime()).isGreaterThanOrEqualTo(9 * 400);
        assertThat(served.slowest()).isLessThan(200 * MILLI);
    }

    @Test
    void withoutOverloadNoRequestIsRejected() {
        assertThat(serve(300, limit).rejected()).isZero();
    }

    private void window(int samples, long millis, int inFlight) {
        for (int i = 0; i < samples; i++) {
            limit.recordResponse(millis * MILLI, inFlight, now);
            now += 110 * MILLI / (samples - 1);
        }
    }

    /** The result of the last ten of twenty seconds. */
    private record Served(int inTime, int rejected, long slowest) {}

    private static Served serve(int offered, AdaptiveConcurrencyLimit limit) {
        long end = 20_000 * MILLI;
        long[] freeAt = new long[4];
        Queue<long[]> inFlight = new ArrayDeque<>();
        List<Long> times = new ArrayList<>();
        int rejected = 0;
        for (long at = 0; at < end; at += 1_000 * MILLI / offered) {
            while (!inFlight.isEmpty() && inFlight.peek()[1] <= at) {
                long[] done = inFlight.remove();
                limit.recordResponse(done[1] - done[0], inFlight.size() + 1, done[1]);
                if (done[1] > end / 2) {
                    times.add(done[1] - done[0]);
                }
            }
            if (inFlight.size() >= limit.get()) {
                rejected += at > end / 2 ? 1 : 0;
                continue;
            }
            int next = earliest(freeAt);
            freeAt[next] = Math.max(at, freeAt[next]) + 10 * MILLI;
            inFlight.add(new long[] {at, freeAt[next]});
        }
        int inTime = (int) times.stream().filter(time -> time <= 150 * MILLI).count();
        long slowest = times.stream().mapToLong(Long::longValue).max().orElse(0);
        return new Served(inTime, rejected, slowest);
    }

    private static int earliest(long[] freeAt) {
        int least = 0;
        for (int i = 1; i < freeAt.length; i++) {
            least = freeAt[i] < freeAt[least] ? i : least;
        }
        return least;
    }
}
