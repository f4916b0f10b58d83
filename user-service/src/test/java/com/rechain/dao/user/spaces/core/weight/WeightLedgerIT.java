package com.rechain.dao.user.spaces.core.weight;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.power.Checkpoints;
import com.rechain.dao.user.support.Person;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.math.BigInteger;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Looks up a weight in the ledger at every microsecond of its history. The expected weights come
 * from {@link Checkpoints}, which passes the test cases of OpenZeppelin.
 */
@QuarkusTest
class WeightLedgerIT {
    /** The checkpoints of these test cases: the microsecond, and the weight from then on. */
    private static final long[][] HISTORY = {
        {2, 17},
        {3, 42},
        {5, 101},
        {7, 23},
        {11, 99},
        {12, 22},
        {13, 131},
        {17, 45},
        {19, 31_452},
        {21, 0}
    };

    @Inject WeightLedger ledger;
    @Inject Primary primary;

    @Test
    void theWeightAtAnInstantIsThatOfTheLastCheckpointAtOrBeforeIt() {
        Person member = Person.create();
        UUID space = Person.create().founds("PUBLIC");
        Instant zero = Instant.now().plusSeconds(3_600).truncatedTo(ChronoUnit.MICROS);
        Checkpoints<Instant> expected = new Checkpoints<>();
        for (long[] line : HISTORY) {
            Instant at = zero.plus(line[0], ChronoUnit.MICROS);
            BigInteger weight = BigInteger.valueOf(line[1]);
            expected.push(at, weight);
            append(space, member.id(), at, new Weight(weight));
        }

        for (long micros = 0; micros <= 24; micros++) {
            Instant at = zero.plus(micros, ChronoUnit.MICROS);
            assertThat(weight(space, member.id(), at)).isEqualTo(expected.atOrBefore(at));
        }
    }

    private void append(UUID space, UUID member, Instant at, Weight weight) {
        WeightCheckpoint checkpoint =
                new WeightCheckpoint(member, at, weight, WeightSource.SET, member);
        QuarkusTransaction.requiringNew().run(() -> ledger.append(space, at, List.of(checkpoint)));
    }

    private BigInteger weight(UUID space, UUID member, Instant at) {
        return primary.call(c -> WeightLedger.at(c, space, member, at))
                .map(found -> found.weight().value())
                .orElse(BigInteger.ZERO);
    }
}
