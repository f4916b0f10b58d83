package com.rechain.dao.voting.meeting.floor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.voting.support.Votes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CoalescedReadTest {
    private final AtomicInteger reads = new AtomicInteger();

    @Test
    void callersThatArriveDuringAReadShareTheNextOne() {
        CompletableFuture<Boolean> database = new CompletableFuture<>();
        CoalescedRead<Integer> shared =
                new CoalescedRead<>(() -> {
                    database.join();
                    return reads.incrementAndGet();
                });
        List<FutureTask<Integer>> calls = new ArrayList<>();
        for (Thread.State state :
                List.of(Thread.State.WAITING, Thread.State.BLOCKED, Thread.State.BLOCKED)) {
            calls.add(new FutureTask<>(shared::get));
            Thread caller = Thread.ofPlatform().daemon().start(calls.getLast());
            Votes.await(() -> caller.getState() == state);
        }

        database.complete(true);

        assertThat(calls).map(call -> call.get()).containsExactly(1, 2, 2);
        assertThat(shared.get()).isEqualTo(3);
    }

    @Test
    void aLaterCallerDoesNotGetAnOldFailure() {
        CoalescedRead<Integer> shared = new CoalescedRead<>(() -> 1 / reads.getAndIncrement());

        assertThatThrownBy(shared::get).isInstanceOf(ArithmeticException.class);
        assertThat(shared.get()).isOne();
    }
}
