package com.rechain.dao.perf.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class WarmUpTest {
    private long compilers;
    private long all;
    private int rounds;

    @Test
    void endsWhenHardlyAnythingIsCompiled() {
        WarmUp.until(this::used, () -> compiling(40 / (1 << rounds)));

        // 40, 20, 10, 5 and then 2 of a hundred.
        assertThat(rounds).isEqualTo(5);
    }

    @Test
    void endsAfterTwentyRounds() {
        WarmUp.until(this::used, () -> compiling(50));

        assertThat(rounds).isEqualTo(20);
    }

    @Test
    void beginsNoRoundAfterItsLimit() {
        WarmUp.until(this::used, Duration.ZERO, () -> compiling(50));

        assertThat(rounds).isOne();
    }

    @Test
    void aFailureOfTheLoadIsThrown() {
        assertThatThrownBy(() ->
                        WarmUp.<IOException>until(
                                this::used,
                                () -> {
                                    throw new IOException("no gateway");
                                }))
                .isInstanceOf(IOException.class)
                .hasMessage("no gateway");
    }

    private CompilerTime used() {
        return new CompilerTime(compilers, all);
    }

    private void compiling(int percent) {
        rounds++;
        compilers += percent;
        all += 100;
    }
}
