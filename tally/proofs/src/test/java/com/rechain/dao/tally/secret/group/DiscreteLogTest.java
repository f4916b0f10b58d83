package com.rechain.dao.tally.secret.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.tally.rules.SecretLimits;
import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiscreteLogTest {
    private final Random random = new Random(25519);

    @ParameterizedTest
    @CsvSource({"0, 1", "1, 1", "2, 1", "7, 100", "8, 1", "50, 1", "199, 1", "200, 3"})
    void everyTotalUpToTheMostIsFoundAndNoOther(long most, int ticks) {
        DiscreteLog search = new DiscreteLog(BigInteger.valueOf(most), ticks);

        for (long total = 0; total <= most; total++) {
            assertThat(search.of(times(total))).isEqualTo(total);
        }
        for (Point other :
                List.of(times(-1), times(most + 1), Point.of(new BigInteger(250, random)))) {
            assertThatThrownBy(() -> search.of(other))
                    .hasMessage("a total is larger than all weight");
        }
    }

    /** A token's weights have as many decimals as fit, so its votes are near the limit. */
    @Test
    void theHeaviestVoteTakesUnderAThousandBatches() {
        long most = SecretLimits.WEIGHT.longValueExact();
        long first = random.nextLong(most);
        long second = random.nextLong(most - first);
        DiscreteLog search = new DiscreteLog(SecretLimits.WEIGHT);

        for (long total : List.of(first, second, most - first - second)) {
            assertThat(search.of(times(total))).isEqualTo(total);
        }

        assertThat(search.batches()).isLessThan(1_000);
    }

    @Test
    void theKeysOfAWalkAreThoseOfTheLibrarysPoints() {
        Point step = Point.of(new BigInteger(250, random));
        PointSequence walk = new PointSequence(step, 40);

        for (Point start :
                List.of(Point.ZERO, step, Point.ZERO.minus(step), times(random.nextLong()))) {
            Point point = start;
            for (long key : walk.keysFrom(start)) {
                assertThat(point.toString()).endsWith("%016x".formatted(Long.reverseBytes(key)));
                point = point.plus(step);
            }
            assertThat(point).isEqualTo(start.plus(walk.stride()));
        }
    }

    private static Point times(long factor) {
        return Point.of(BigInteger.valueOf(factor));
    }
}
