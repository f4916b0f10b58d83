package com.rechain.dao.media.storage.content;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.media.storage.store.StoreException;
import org.junit.jupiter.api.Test;

class StoreExceptionMapperTest {
    @Test
    void aFullStorageIsToldApart() {
        assertThat(StoreExceptionMapper.problem(failure(true)).status()).isEqualTo(507);
        assertThat(StoreExceptionMapper.problem(failure(false)).status()).isEqualTo(503);
    }

    private static StoreException failure(boolean isFull) {
        return new StoreException("Failed to store a part", isFull, null);
    }
}
