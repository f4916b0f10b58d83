package com.rechain.dao.notification.mail.sending;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ComposeConcurrencyLimitTest {
    private final ComposeConcurrencyLimit one = new ComposeConcurrencyLimit(1, Duration.ofHours(1));

    @Test
    void aThreadWaitsUntilTheOneBeforeItIsDone() throws Exception {
        AtomicBoolean hasRun = new AtomicBoolean();
        Thread second = new Thread(() -> one.runLimited(() -> hasRun.getAndSet(true)));

        boolean ranMeanwhile =
                one.runLimited(() -> {
                    second.start();
                    await().until(() -> second.getState() == Thread.State.TIMED_WAITING);
                    return hasRun.get();
                });
        second.join();

        assertThat(ranMeanwhile).isFalse();
        assertThat(hasRun).isTrue();
    }

    @Test
    void workThatHangsDelaysOthersOnlyForAWhile() {
        ComposeConcurrencyLimit impatient = new ComposeConcurrencyLimit(1, Duration.ofMillis(1));

        assertThat(impatient.runLimited(() -> impatient.runLimited(() -> "done")))
                .isEqualTo("done");
    }

    @Test
    void workThatFailsGivesItsTurnBack() {
        assertThatThrownBy(() -> one.runLimited(() -> Integer.parseInt("x")))
                .isInstanceOf(NumberFormatException.class);

        assertThat(one.runLimited(() -> "done")).isEqualTo("done");
    }
}
