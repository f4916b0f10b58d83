package com.rechain.dao.tally.secret.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PointTest {
    private static final Point OF_ORDER_EIGHT =
            Point.parseChecked("7a03ac9277fdc74ec6cc392cfa53202a0f67100d760b3cba4fd84d3d706a17c7");

    private final Random random = new Random(25519);

    @Test
    void sumsOfMultiplesAreThoseOfTheLibrary() {
        List<BigInteger> factors =
                Stream.concat(
                                Stream.of(-1, 0, 1, 15, 16, 128, 255, 256).map(BigInteger::valueOf),
                                Stream.generate(() -> new BigInteger(256, random)).limit(8))
                        .toList();

        for (Point point : List.of(Point.ZERO, Point.BASE, anyPoint())) {
            for (BigInteger one : factors) {
                for (BigInteger other : factors) {
                    assertThat(Point.sumOf(point.term(one), Point.BASE.term(other)))
                            .isEqualTo(point.times(one).plus(Point.of(other)));
                }
            }
        }
    }

    @Test
    void aPointWithAnyPartOfSmallOrderIsRefused() {
        Point inside = anyPoint();
        Point shifted = inside.plus(OF_ORDER_EIGHT);

        for (int i = 1; i < 8; i++) {
            String outside = shifted.toString();
            assertThatThrownBy(() -> Point.parse(outside))
                    .hasMessage("a point is outside the group");
            shifted = shifted.plus(OF_ORDER_EIGHT);
        }

        assertThat(Point.parse(shifted.toString())).isEqualTo(inside);
    }

    private Point anyPoint() {
        return Point.of(new BigInteger(256, random));
    }
}
