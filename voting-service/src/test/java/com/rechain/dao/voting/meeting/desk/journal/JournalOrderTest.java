package com.rechain.dao.voting.meeting.desk.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.tally.meeting.Attendance;
import com.rechain.dao.tally.meeting.JournalLine;
import com.rechain.dao.voting.box.meeting.CheckInDeskState;
import com.rechain.dao.voting.box.meeting.JournalEntry;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Members and officers act at random. No order of requests reaches what another order refuses. */
class JournalOrderTest extends DeskScenario {
    private static final List<UUID> MEMBERS = List.of(ADA, GUS, HANA, SECRETARY, CHAIR);
    private static final int STEPS = 80;

    private Random random;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("dao.test.seeds", 40));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theRulesHoldAtEveryInstant(int seed) {
        random = new Random(seed);
        limit = 1 + seed % 2;
        now = START;
        for (int step = 0; step < STEPS; step++) {
            if (random.nextInt(40) == 0 && votes.isEmpty()) {
                postponeAndCheck();
            } else if (random.nextInt(25) == 0) {
                int from = (int) Duration.between(START, now).toSeconds() + 1;
                aVote(from, from + 1);
                now = now.plusSeconds(3);
            }
            actAndCheck();
            assertProxiesFit();
            assertEachWeightCountsOrIsExplained();
        }
        assertThat(desk.journal().size()).isPositive();
    }

    private void actAndCheck() {
        CheckInDeskState before = desk;
        List<?> held = attendanceAndProxies();
        UUID officer = random.nextBoolean() ? CHAIR : SECRETARY;
        boolean isUndoable;
        try {
            isUndoable = act(officer);
        } catch (ProblemException _) {
            return;
        }
        List<JournalEntry> added = desk.entries().subList(before.size(), desk.size());
        if (added.stream().allMatch(entry -> entry.line().confirmedBy() == null)) {
            assertThat(attendanceAndProxies()).as("votes after %s", added).isEqualTo(held);
        }
        if (isUndoable
                && !added.isEmpty()
                && added.getFirst().undoes() == null
                && random.nextInt(4) == 0) {
            undo(officer, desk.size());
            assertThat(state(desk)).as("the undo of %s", added).isEqualTo(state(before));
        }
    }

    /** Returns whether the officer has acted, and not a member. */
    private boolean act(UUID officer) {
        UUID member = any(MEMBERS);
        UUID holder = any(MEMBERS);
        List<Consumer<JournalChange>> lines =
                List.of(
                        change -> change.checkIn(member),
                        change -> change.checkOut(member),
                        change -> change.giveProxy(member, holder),
                        change -> change.giveProxy(member, holder),
                        change -> change.endProxy(member));
        List<Integer> waiting = waiting(desk);
        int number = waiting.isEmpty() ? 1 : any(waiting);
        int entry = 1 + random.nextInt(desk.size() + 1);
        Instant heldAt =
                START.plusMillis(
                        500L * random.nextLong(1 + 2 * Duration.between(START, now).toSeconds()));
        switch (random.nextInt(10)) {
            case 0, 1 -> {
                as(member, any(lines));
                return false;
            }
            case 2, 3 -> as(officer, any(lines));
            case 4, 5 -> apply(officer, heldAt, any(lines));
            case 6, 7 -> as(officer, change -> change.confirm(number));
            case 8 -> as(officer, change -> change.undo(entry));
            default -> as(officer, change -> change.discard(number));
        }
        return true;
    }

    private void undo(UUID officer, int number) {
        as(officer, change -> change.undo(number));
        if (desk.entries().getLast().isCorrection()) {
            as(officer.equals(CHAIR) ? SECRETARY : CHAIR, change -> change.confirm(desk.size()));
        }
    }

    private void postponeAndCheck() {
        Map<UUID, UUID> holders = desk.proxyHolders();
        postpone();
        assertThat(desk.present()).isEmpty();
        assertThat(desk.proxyHolders()).isEqualTo(holders);
    }

    private void assertProxiesFit() {
        for (JournalLine line : desk.journal().lines()) {
            Map<UUID, UUID> proxies = desk.journal().proxiesAt(line.effectiveAt());
            Set<UUID> in = desk.journal().inAt(line.effectiveAt());
            assertThat(proxies.entrySet())
                    .as("the proxies at %s", line)
                    .noneMatch(proxy -> proxies.containsKey(proxy.getValue()))
                    .noneMatch(proxy -> in.contains(proxy.getKey()))
                    .noneMatch(proxy ->
                            Collections.frequency(proxies.values(), proxy.getValue()) > limit);
        }
    }

    private void assertEachWeightCountsOrIsExplained() {
        Map<UUID, BigInteger> own =
                MEMBERS.stream()
                        .collect(Collectors.toMap(Function.identity(), _ -> BigInteger.ONE));
        List<UUID> represented =
                Attendance.of(own, desk.proxyHolders(), desk.present()).represented();
        for (JournalEntry proxy : desk.proxies()) {
            boolean isExplained =
                    UncountedProxy.of(floor(), proxy.memberId(), own.keySet())
                            .filter(why -> why.cause() != UncountedProxy.Cause.GIVEN_DURING_VOTE)
                            .isPresent();
            assertThat(isExplained)
                    .as("%s", proxy)
                    .isNotEqualTo(represented.contains(proxy.memberId()));
        }
    }

    private static List<?> state(CheckInDeskState desk) {
        return List.of(desk.journal(), desk.proxies(), waiting(desk));
    }

    private static List<Integer> waiting(CheckInDeskState desk) {
        return desk.entries().stream()
                .filter(entry ->
                        desk.pendingProxies().containsValue(entry)
                                || desk.corrections().contains(entry))
                .map(JournalEntry::number)
                .toList();
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
