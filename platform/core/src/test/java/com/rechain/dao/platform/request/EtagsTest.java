package com.rechain.dao.platform.request;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EtagsTest {
    @Test
    void equalBytesHaveEqualTags() {
        assertThat(Etags.of(new byte[] {'x'})).isEqualTo(Etags.of(new byte[] {'x'}));
        assertThat(Etags.of(new byte[] {'x'}))
                .startsWith("\"")
                .isNotEqualTo(Etags.of(new byte[] {'y'}));
    }
}
