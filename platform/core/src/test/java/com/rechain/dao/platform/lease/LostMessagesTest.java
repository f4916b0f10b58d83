package com.rechain.dao.platform.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which messages end a lease by their absence. The test plays Redis, and moves the clock. */
class LostMessagesTest {
    private static final long MILLI = 1_000_000;
    private static final long INCOMPLETE = Long.MAX_VALUE;

    private long millis;
    private final AnnouncementLease lease =
            new AnnouncementLease(
                    "voting", () -> millis * MILLI, () -> Instant.ofEpochMilli(millis));
    private final ChannelReader reader = new ChannelReader("receiver", lease);
    private final SentNumbers sender = new SentNumbers("sender");
    private final TreeMap<Long, List<Runnable>> schedule = new TreeMap<>();

    @Test
    void aLostLastMessageEndsCompletenessAtTheCountAndTheLeaseASecondLater() {
        seconds(1);
        reader.read(sent());
        sent();

        seconds(1);
        assertThat(lease.holds()).isTrue();
        assertThat(lease.completeSince()).isEqualTo(INCOMPLETE);

        seconds(1);
        assertThat(lease.holds()).isFalse();
        assertThat(lease.isMissingMessages()).isTrue();

        seconds(5);
        assertThat(lease.gaps()).isEqualTo(1);
        assertThat(lease.completeSince()).isEqualTo(4_000_000);
    }

    @Test
    void aMessageThatArrivesShortlyAfterItsCountIsNoGap() {
        seconds(1);
        String late = sent();
        reader.read(sent());
        seconds(1);

        reader.read(late);

        assertCompleteSince(1);
    }

    @Test
    void aSlowSenderIsNoGap() {
        seconds(1);
        long slow = sender.take();
        reader.read(sent());

        seconds(10);
        assertThat(lease.isMissingMessages()).isFalse();
        reader.read(sender.label(slow, "1 tag"));
        sender.finish(slow);

        assertCompleteSince(1);
    }

    @Test
    void aPausedReceiverReadsItsBacklogBeforeItDecides() {
        seconds(1);
        String late = sent();
        reader.read(sender.nextCount());
        long beforeThePause = millis * MILLI;

        millis += 5_000;
        assertThat(lease.renew(beforeThePause)).isTrue();
        reader.read(late);

        assertCompleteSince(1);
    }

    @Test
    void aWithdrawnNumberIsNoGap() {
        seconds(1);

        sender.withdraw(sender.take());
        reader.read(sent());

        assertCompleteSince(1);
    }

    @Test
    void aLateReceiverCountsNoGapButIsCompleteOnlyFromTheFirstCounts() {
        lease.renew(0);
        sent();
        long inFlight = sender.take();
        seconds(1);
        sender.finish(inFlight);

        assertCompleteSince(2);

        sent();
        seconds(2);
        assertThat(lease.gaps()).isEqualTo(1);
    }

    @Test
    void aNewSenderTakesNothingFromCompleteness() {
        lease.renew(0);

        reader.read(sent());

        assertCompleteSince(0);
    }

    @Test
    void messagesBetweenTwoSubscriptionsAreNoGap() {
        seconds(1);
        sent();

        lease.begin();

        assertCompleteSince(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theShutdownNoticeRevealsALostLastMessage(boolean isLost) {
        seconds(1);
        String last = sent();

        assertThat(reader.read(sender.shutdownNotice())).contains("bye sender 1");
        if (!isLost) {
            reader.read(last);
        }
        millis += 1_000;

        assertThat(lease.renew(millis * MILLI)).isEqualTo(!isLost);
    }

    @Test
    void aHoleIsAGapWithoutACountIfManyMessagesFollow() {
        seconds(1);
        sent();

        for (int i = 0; i <= ReceivedNumbers.MAX_AHEAD; i++) {
            reader.read(sent());
        }
        millis += 1_000;

        assertThat(lease.renew(millis * MILLI)).isFalse();
    }

    @Test
    void ownNumbersAndThoseOfOtherServicesAreIgnored() {
        seconds(1);

        List.of("count receiver 0", "count receiver 7", "bye of-another-service 7")
                .forEach(reader::read);

        assertThat(lease.completeSince()).isEqualTo(1_000_000);
        assertCompleteSince(1);
    }

    @Test
    void theNumberIsRemovedAndTheCopyForOlderReleasesIsSkipped() {
        assertThat(reader.read(sender.label(1, "17 a"))).contains("17 a");
        assertThat(reader.read("17 a")).isEmpty();
        assertThat(reader.read("tell sender 9 " + sender.label(2, "wrote a\nwrote b")))
                .contains("tell sender 9 wrote a\nwrote b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "17 a",
                "echo",
                "bye old",
                "tell old 3 wrote a 1",
                "number x y\n17 a",
                "17 a\nnumber sender 9\n"
            })
    void messagesWithoutANumberPassUnchanged(String message) {
        assertThat(reader.read(message)).contains(message);
    }

    @Test
    void olderReleasesTakeNoNewMessageForAnInvalidation() {
        assertThat(List.of(sent(), sender.nextCount(), sender.shutdownNotice()))
                .allMatch(message -> InvalidationMessage.read(message).isEmpty());
    }

    static LongStream seeds() {
        return LongStream.range(0, 40);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void delaysAndReorderingAreNeverAGap(long seed) {
        scheduleTraffic(new Random(seed));

        runUntil(30_000);

        assertThat(lease.gaps()).isZero();
        assertThat(lease.completeSince()).isZero();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aLossAmongReorderedMessagesIsAlwaysOneGap(long seed) {
        Random random = new Random(seed);
        scheduleTraffic(random);
        long lostAt = random.nextLong(3_000, 24_000);
        at(lostAt, this::sent);

        // An earlier message can hold the count back for three seconds.
        runUntil(lostAt + 7_000);
        assertThat(lease.gaps()).isEqualTo(1);

        runUntil(40_000);
        assertThat(lease.gaps()).isEqualTo(1);
        assertThat(lease.completeSince()).isBetween(lostAt * 1_000, (lostAt + 8_000) * 1_000);
    }

    /** Three senders with slow threads and failing attempts, and up to 900 ms in transit. */
    private void scheduleTraffic(Random random) {
        for (long beat = 0; beat <= 40_000; beat += 1_000) {
            at(beat, () -> lease.renew(millis * MILLI));
        }
        for (SentNumbers from : List.of(sender, new SentNumbers("b"), new SentNumbers("c"))) {
            for (long beat = random.nextLong(1_000); beat <= 40_000; beat += 1_000) {
                at(beat, () -> deliver(from.nextCount(), random));
            }
            for (int i = 0; i < 200; i++) {
                at(random.nextLong(2_000, 20_000), () -> attempt(from, random));
            }
        }
    }

    private void attempt(SentNumbers from, Random random) {
        long number = from.take();
        at(
                millis + random.nextLong(random.nextInt(20) == 0 ? 3_000 : 50),
                () -> {
                    boolean hasFailed = random.nextInt(10) == 0;
                    if (!hasFailed || random.nextBoolean()) {
                        deliver(from.label(number, "1 tag"), random);
                    }
                    if (hasFailed) {
                        from.withdraw(number);
                    } else {
                        from.finish(number);
                    }
                });
    }

    private void deliver(String message, Random random) {
        at(millis + random.nextLong(900), () -> reader.read(message));
    }

    private void at(long time, Runnable action) {
        schedule.computeIfAbsent(time, _ -> new ArrayList<>()).add(action);
    }

    private void runUntil(long end) {
        while (!schedule.isEmpty() && schedule.firstKey() <= end) {
            millis = schedule.firstKey();
            schedule.pollFirstEntry().getValue().forEach(Runnable::run);
        }
    }

    /** A message that Redis has accepted. It is lost unless the test passes it to the reader. */
    private String sent() {
        long number = sender.take();
        sender.finish(number);
        return sender.label(number, "1 tag");
    }

    private void seconds(int count) {
        for (int i = 0; i < count; i++) {
            millis += 1_000;
            reader.read(sender.nextCount());
            lease.renew(millis * MILLI);
        }
    }

    private void assertCompleteSince(int second) {
        seconds(5);
        assertThat(lease.gaps()).isZero();
        assertThat(lease.completeSince()).isEqualTo(second * 1_000_000L);
    }
}
