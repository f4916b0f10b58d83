package com.rechain.dao.gateway.proxy.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import org.junit.jupiter.api.Test;

class EventBoundaryTest {
    private final EventBoundary boundary = new EventBoundary();

    @Test
    void itIsReachedBeforeTheFirstEventAndAfterEachOne() {
        assertThat(boundary.isReached()).isTrue();

        pass("id: 1\ndata: é\n\n");

        assertThat(boundary.isReached()).isTrue();
    }

    @Test
    void itIsNotReachedWithinAnEvent() {
        pass("id: 1\ndata: a\n");
        assertThat(boundary.isReached()).isFalse();

        pass("data: b");

        assertThat(boundary.isReached()).isFalse();
    }

    @Test
    void theEndOfAnEventCanBeInTwoChunks() {
        pass("data: a\n");
        pass("");
        pass("\n");

        assertThat(boundary.isReached()).isTrue();
    }

    private void pass(String text) {
        boundary.update(Buffer.buffer(text));
    }
}
