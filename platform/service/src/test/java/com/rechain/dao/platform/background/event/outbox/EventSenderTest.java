package com.rechain.dao.platform.background.event.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

class EventSenderTest {
    @Test
    void noEventOvertakesOneThatFailedAtOnce() {
        List<Integer> tried = new ArrayList<>();

        assertThatThrownBy(() ->
                        EventSender.sendInOrder(
                                List.of(0, 1, 2),
                                number -> {
                                    tried.add(number);
                                    return number == 1
                                            ? CompletableFuture.failedFuture(
                                                    new TimeoutException("no metadata"))
                                            : new CompletableFuture<>();
                                }))
                .isInstanceOf(ExecutionException.class);

        assertThat(tried).containsExactly(0, 1);
    }
}
