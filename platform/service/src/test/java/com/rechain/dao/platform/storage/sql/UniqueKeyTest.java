package com.rechain.dao.platform.storage.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UniqueKeyTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Duplicate entry 'anna' for key 'account.uq_account_handle'",
                "Duplicate entry 'anna' for key 'uq_account_handle'",
                "Duplicate entry 'for key 'other'' for key 'uq_account_handle'"
            })
    void theKeyIsNamedByMySqlAndByMariaDb(String message) {
        RuntimeException failure =
                new IllegalStateException(new SQLException(message, "23000", 1062));

        assertThat(UniqueKey.violatedBy(failure)).contains("uq_account_handle");
    }

    @Test
    void otherFailuresHaveNoKey() {
        assertThat(UniqueKey.violatedBy(new SQLException("Deadlock found", "40001", 1213)))
                .isEmpty();
        assertThat(UniqueKey.violatedBy(null)).isEmpty();
    }
}
