package com.rechain.dao.perf.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.perf.chaos.fault.Fault;
import com.rechain.dao.perf.cli.CommandLines;
import com.rechain.dao.perf.cli.UsageException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChaosCommandTest {
    @Test
    void thePrimaryIsLostLast() {
        assertThat(parse().faults()).hasSize(11).endsWith(Fault.F2);
        assertThat(parse("--fault", "F2,F4", "--fault", "F4").faults())
                .containsExactly(Fault.F4, Fault.F2);
    }

    @Test
    void wrongArgumentsAreExplained() {
        assertThatThrownBy(() -> parse("--fault", "F6"))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("F14");
        assertThatThrownBy(() -> parse("--seconds", "0"))
                .hasMessageContaining("--seconds must be 1 to 3600");
    }

    private static ChaosCommand parse(String... arguments) {
        return (ChaosCommand) CommandLines.parse(new ChaosCommand(), List.of(arguments));
    }
}
