package com.rechain.dao.user.identity.registration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;

@QuarkusTest
class RegistrationWarmUpIT {
    @Inject RegistrationWarmUp rehearsal;
    @Inject Primary primary;

    @Test
    void aRolledBackRehearsalLeavesNothingBehind() {
        int before = rehearsed();

        rehearsal.perform();
        assertThat(rehearsed()).isEqualTo(before + 1);
        assertThatIllegalStateException()
                .isThrownBy(() ->
                        QuarkusTransaction.requiringNew()
                                .run(() -> {
                                    rehearsal.perform();
                                    throw new IllegalStateException("taken back");
                                }));

        assertThat(rehearsed()).isEqualTo(before + 1);
    }

    private int rehearsed() {
        return Sql.of("SELECT COUNT(*) FROM account WHERE display_name = ?")
                .with(RegistrationWarmUp.NAME)
                .list(primary, row -> row.getInt(1))
                .getFirst();
    }
}
