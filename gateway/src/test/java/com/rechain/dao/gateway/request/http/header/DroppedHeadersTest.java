package com.rechain.dao.gateway.request.http.header;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.AsciiString;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DroppedHeadersTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Connection",
                "connection",
                "TRANSFER-ENCODING",
                "te",
                "http2-settings",
                "X-Forwarded-Anything",
                "x_forwarded_for",
                "Dao-Internal-Secret",
                "dao_internal_secret",
                "X-User-Id",
                "x-http-method-override",
                "Host",
                "traceparent"
            })
    void droppedFromRequestsInAnySpelling(String name) {
        assertThat(DroppedHeaders.isDroppedFromRequests(name)).isTrue();
        assertThat(DroppedHeaders.isDroppedFromRequests(AsciiString.of(name))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Accept", "X-Users", "Dao-Internal", "Hos", "Hosts", "e", "X_Other"})
    void forwardedToServices(String name) {
        assertThat(DroppedHeaders.isDroppedFromRequests(name)).isFalse();
        assertThat(DroppedHeaders.isDroppedFromRequests(AsciiString.of(name))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"server", "Via", "X-POWERED-BY", "cache-tag", "x-request-id", "Keep-Alive"})
    void droppedFromResponses(String name) {
        assertThat(DroppedHeaders.isDroppedFromResponses(name)).isTrue();
        assertThat(DroppedHeaders.isDroppedFromResponses(AsciiString.of(name))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ETag", "Cache-Control", "Content-Type", "Set-Cookie", "Age"})
    void forwardedToCallers(String name) {
        assertThat(DroppedHeaders.isDroppedFromResponses(name)).isFalse();
    }
}
