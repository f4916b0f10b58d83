package com.rechain.dao.tally.verify.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.tally.chain.node.NodeException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verifier waits for a busy node, for a limited time, and for no other failure. */
class BackoffTest {

    private final List<Long> pauses = new ArrayList<>();
    private final Backoff backoff = new Backoff(length -> pauses.add(length.toSeconds()));

    @Test
    void aBusyNodeIsAskedAgain() throws InterruptedException {
        assertThat(
                        backoff.<String>call(() ->
                                pauses.size() < 2 ? fail(NodeException.Failure.BUSY) : "answer"))
                .isEqualTo("answer");
        assertThat(pauses).containsExactly(1L, 2L);
    }

    @ParameterizedTest
    @CsvSource({"BUSY, 6", "RATE_LIMITED, 6", "REFUSED, 0", "UNREACHABLE, 0"})
    void aLastingFailureIsPassedOn(NodeException.Failure failure, int waits) {
        assertThatThrownBy(() -> backoff.call(() -> fail(failure)))
                .isInstanceOf(NodeException.class);
        assertThat(pauses).hasSize(waits);
    }

    private static String fail(NodeException.Failure failure) {
        throw new NodeException(failure, "no answer");
    }
}
