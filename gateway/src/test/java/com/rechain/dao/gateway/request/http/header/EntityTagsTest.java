package com.rechain.dao.gateway.request.http.header;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import org.junit.jupiter.api.Test;

class EntityTagsTest {
    @Test
    void equalBytesHaveEqualTags() {
        assertThat(EntityTags.of(Buffer.buffer("x"))).isEqualTo(EntityTags.of(Buffer.buffer("x")));
        assertThat(EntityTags.of(Buffer.buffer("x")))
                .startsWith("\"")
                .isNotEqualTo(EntityTags.of(Buffer.buffer("y")));
    }
}
