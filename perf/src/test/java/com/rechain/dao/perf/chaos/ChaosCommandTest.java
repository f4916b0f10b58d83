package com.rechain.dao.perf.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.perf.cli.CommandLines;
import com.rechain.dao.perf.cli.UsageException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChaosCommandTest {
    @Test
    void thePrimaryIsLostLast() {
        assertThat(parse().faults()).hasSize(11).endsWith(Fault.PRIMARY_LOST);
        assertThat(parse("--fault", "primary-lost,replica-killed", "--fault", "F4").faults())
                .containsExactly(Fault.REPLICA_KILLED, Fault.PRIMARY_LOST);
    }

    @Test
    void theReleasedNamesAreAccepted() {
        assertThat(Stream.of("F1 F3 F4 F5 F7 F9 F12 SEQUENCERS F14 F8 F2".split(" ")))
                .map(name -> parse("--fault", name).faults().getFirst())
                .containsExactly(Fault.values());
    }

    @Test
    void wrongArgumentsAreExplained() {
        assertThatThrownBy(() -> parse("--fault", "F6"))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("disk-full");
        assertThatThrownBy(() -> parse("--seconds", "0"))
                .hasMessageContaining("--seconds must be 1 to 3600");
    }

    private static ChaosCommand parse(String... arguments) {
        return (ChaosCommand) CommandLines.parse(new ChaosCommand(), List.of(arguments));
    }
}
