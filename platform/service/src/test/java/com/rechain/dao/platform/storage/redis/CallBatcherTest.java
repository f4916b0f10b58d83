package com.rechain.dao.platform.storage.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CallBatcherTest {
    private final List<List<Integer>> called = new ArrayList<>();
    private final List<CompletableFuture<List<Integer>>> open = new ArrayList<>();
    private final CallBatcher<Integer, Integer> calls =
            new CallBatcher<>(questions -> {
                called.add(questions);
                open.add(new CompletableFuture<>());
                return open.getLast();
            });

    @Test
    void questionsThatArriveDuringACallAreSentTogetherInTheNextOne() {
        CompletableFuture<Integer> first = calls.submit(1);
        CompletableFuture<Integer> second = calls.submit(2);
        CompletableFuture<Integer> third = calls.submit(3);
        assertThat(called).containsExactly(List.of(1));

        open.getFirst().complete(List.of(10));
        assertThat(first).isCompletedWithValue(10);
        assertThat(called).containsExactly(List.of(1), List.of(2, 3));

        open.getLast().complete(List.of(20, 30));
        assertThat(second).isCompletedWithValue(20);
        assertThat(third).isCompletedWithValue(30);
        calls.submit(4);
        assertThat(called).hasSize(3);
    }

    @Test
    void aGroupHasItsLimit() {
        calls.submit(0);
        IntStream.rangeClosed(1, 600).forEach(calls::submit);

        open.getFirst().complete(List.of(0));

        assertThat(called.getLast()).hasSize(500);
    }

    @Test
    void aCallThatFailsFailsItsOwnGroupOnly() {
        CompletableFuture<Integer> first = calls.submit(1);
        CompletableFuture<Integer> second = calls.submit(2);

        open.getFirst().completeExceptionally(new IllegalStateException("gone"));
        open.getLast().complete(List.of(20));

        assertThat(first).isCompletedExceptionally();
        assertThat(second).isCompletedWithValue(20);
    }

    @Test
    void callsThatEndAtOnceAreMadeOneAfterTheOther() {
        CallBatcher<Integer, Integer> atOnce =
                new CallBatcher<>(CompletableFuture::completedFuture);

        IntStream.range(0, 10_000)
                .forEach(i -> assertThat(atOnce.submit(i)).isCompletedWithValue(i));
    }
}
