package com.rechain.dao.user.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.runtime.production.ProductionCheck.Finding;
import com.rechain.dao.platform.runtime.production.ProductionCheck.Severity;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Whom the setting {@code dao.operators} names. */
class ConfiguredOperatorsTest {
    private final ConfiguredOperators names =
            new ConfiguredOperators(Optional.of(List.of(" Ada ", "charles@Example.org", "")));

    @Test
    void aHandleIsEnough() {
        assertThat(names.matches(account("ada", false, "other@example.org", false))).isTrue();
        assertThat(names.matches(account("charles", false, "other@example.org", true))).isFalse();
    }

    @Test
    void aHandleThatAnOperatorHasGivenUpIsNot() {
        assertThat(names.matches(account("ada", true, "other@example.org", true))).isFalse();
    }

    @Test
    void anAddressCountsOnceItIsConfirmed() {
        assertThat(names.matches(account("c", false, "charles@example.org", false))).isFalse();
        assertThat(names.matches(account("c", false, "charles@example.org", true))).isTrue();
    }

    @Test
    void withoutTheSettingThereIsNoOperator() {
        ConfiguredOperators none = new ConfiguredOperators(Optional.empty());

        assertThat(none.matches(account("ada", false, "charles@example.org", true))).isFalse();
        assertThat(none.findings()).isEmpty();
    }

    @Test
    void theServiceDoesNotStartWithANameThatCannotBeOne() {
        ConfiguredOperators wrong =
                new ConfiguredOperators(Optional.of(List.of("ada", "Ada Lovelace")));

        assertThat(wrong.findings()).extracting(Finding::severity).containsExactly(Severity.STOP);
        assertThat(wrong.findings().getFirst().message()).contains("\"Ada Lovelace\"");
        assertThat(names.findings()).isEmpty();
    }

    private static OperatorAccount account(
            String handle, boolean hasFormerHandle, String emailKey, boolean isEmailConfirmed) {
        return new OperatorAccount(
                new UUID(0, 1),
                handle,
                hasFormerHandle,
                "A person",
                emailKey,
                isEmailConfirmed,
                null,
                null);
    }
}
