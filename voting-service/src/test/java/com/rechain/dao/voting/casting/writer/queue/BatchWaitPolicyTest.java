package com.rechain.dao.voting.casting.writer.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BatchWaitPolicyTest {
    private static final long MILLI = 1_000_000;
    private static final long WAIT = 100 * MILLI;
    private static final long WRITE = 5 * MILLI;

    private final BatchWaitPolicy company = new BatchWaitPolicy();

    @Test
    void ballotsThatComeNowAndThenNeverWait() {
        for (long now = 0; now < 60_000 * MILLI; now += 200 * MILLI) {
            assertThat(company.shouldWait(now)).isFalse();
            company.recordBatch(1, false, now);
        }
    }

    @Test
    void theFirstBallotAfterACrowdDoesNotWait() {
        company.recordBatch(50, false, 0);

        assertThat(company.shouldWait(10 * MILLI)).isTrue();
        assertThat(company.shouldWait(500 * MILLI)).isFalse();
    }

    @Test
    void aProgramThatSendsOneAfterTheOtherHardlyEverWaits() {
        long now = 0;
        int waited = 0;
        for (int i = 0; i < 2_000; i++) {
            boolean waits = company.shouldWait(now);
            now += waits ? WAIT : 0;
            company.recordBatch(1, waits, now);
            now += WRITE;
            waited += waits ? 1 : 0;
        }

        assertThat(waited).isBetween(1, 15);
    }

    @ParameterizedTest
    @CsvSource({
        // too few: the rest of the patience
        "3, 10, 100, 90",
        // enough: only for a ballot that follows closely, and not for long
        "4, 10, 100, 5",
        "40, 28, 100, 2",
        "40, 30, 100, 0",
        // no company is expected
        "1, 0, 0, 0",
        "40, 0, 0, 0"
    })
    void aBatchWaitsForItsNextBallot(int ballots, long age, long patience, long expected) {
        assertThat(BatchWaitPolicy.nextWait(ballots, age * MILLI, patience * MILLI))
                .isEqualTo(expected * MILLI);
    }

    /** One of two writers gets half of the forty ballots of a second, at random times. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void twentyBallotsASecondTakeFourCommitsForTen(long seed) {
        Random random = new Random(seed);
        Deque<Long> arrivals = new ArrayDeque<>();
        for (long at = 0; arrivals.size() < 10_000; ) {
            at += (long) (random.nextExponential() * 50 * MILLI);
            arrivals.add(at);
        }

        int commits = 0;
        for (long now = 0; !arrivals.isEmpty(); now += WRITE, commits++) {
            long first = arrivals.remove();
            now = Math.max(now, first);
            boolean waits = company.shouldWait(now);
            long until = waits ? Math.max(now, first + WAIT) : now;
            int ballots = 1;
            for (; !arrivals.isEmpty() && arrivals.peek() <= until; ballots++) {
                now = Math.max(now, arrivals.remove());
                until = ballots + 1 < BatchWaitPolicy.TARGET_BATCH_SIZE ? until : now;
            }
            now = until;
            company.recordBatch(ballots, waits, now);
        }

        assertThat(commits).isLessThanOrEqualTo(4_000);
    }
}
