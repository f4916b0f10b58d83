package com.rechain.dao.platform.storage.redis;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Batches lookups. Lookups that arrive while a call is running are sent together in the next one,
 * so one connection is enough for any number of callers. Safe for use by many threads.
 */
public final class CallBatcher<Q, A> {
    private static final int MAX_BATCH_SIZE = 500;

    private final Function<List<Q>, CompletableFuture<List<A>>> call;
    private final Queue<Waiting<Q, A>> waiting = new ArrayDeque<>();
    private boolean isCallRunning;

    /**
     * @param call looks up a batch and returns the results in order; it must always complete
     */
    public CallBatcher(Function<List<Q>, CompletableFuture<List<A>>> call) {
        this.call = call;
    }

    private record Waiting<Q, A>(Q question, CompletableFuture<A> answer) {}

    /** Queues a lookup. The result completes when the call for its batch has ended. */
    public CompletableFuture<A> submit(Q question) {
        Waiting<Q, A> mine = new Waiting<>(question, new CompletableFuture<>());
        synchronized (this) {
            waiting.add(mine);
            if (isCallRunning) {
                return mine.answer();
            }
            isCallRunning = true;
        }
        callAll();
        return mine.answer();
    }

    /** Sends one batch after the other, until no lookup is waiting. */
    private void callAll() {
        for (List<Waiting<Q, A>> batch = takeBatch(); !batch.isEmpty(); batch = takeBatch()) {
            List<Waiting<Q, A>> called = batch;
            CompletableFuture<List<A>> answers =
                    call.apply(called.stream().map(Waiting::question).toList());
            if (!answers.isDone()) {
                answers.whenComplete((found, failure) -> {
                    answer(called, found, failure);
                    callAll();
                });
                return;
            }
            answers.whenComplete((found, failure) -> answer(called, found, failure));
        }
    }

    private synchronized List<Waiting<Q, A>> takeBatch() {
        List<Waiting<Q, A>> batch = new ArrayList<>();
        while (batch.size() < MAX_BATCH_SIZE && !waiting.isEmpty()) {
            batch.add(waiting.remove());
        }
        isCallRunning = !batch.isEmpty();
        return batch;
    }

    private static <Q, A> void answer(
            List<Waiting<Q, A>> batch, @Nullable List<A> answers, @Nullable Throwable failure) {
        for (int i = 0; i < batch.size(); i++) {
            if (answers == null) {
                batch.get(i)
                        .answer()
                        .completeExceptionally(
                                failure == null
                                        ? new IllegalStateException("no answers")
                                        : failure);
            } else {
                batch.get(i).answer().complete(answers.get(i));
            }
        }
    }
}
