package com.rechain.dao.platform.cache.redis;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.lease.InvalidationMessage;
import com.rechain.dao.platform.request.Etags;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InvalidationMessageTest {
    @Test
    void whatIsWrittenIsReadBack() {
        assertThat(InvalidationMessage.read(new InvalidationMessage(17, "lists:1").write()))
                .contains(new InvalidationMessage(17, "lists:1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "echo", "1", "x a", "-1 a", "1234567890123456789 a"})
    void otherMessagesAreIgnored(String message) {
        assertThat(InvalidationMessage.read(message)).isEmpty();
    }

    @Test
    void onlyEqualBytesHaveEqualTags() {
        assertThat(Etags.of(new byte[] {1}))
                .isEqualTo(Etags.of(new byte[] {1}))
                .matches("\"[\\w-]{20}\"");
        assertThat(Etags.of(new byte[] {1})).isNotEqualTo(Etags.of(new byte[] {2}));
    }
}
