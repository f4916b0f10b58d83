package com.rechain.dao.e2e.observability;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.fleet.ServiceInstance;
import com.rechain.dao.e2e.support.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The platform starts on empty databases without a warning or an error. */
class FirstStartIT {
    /** Warnings about the settings of the tests, and about a slow machine. */
    private static final String EXCUSED = "Configuration problem|BlockedThreadChecker";

    private static final Pattern WARNING =
            Pattern.compile(
                    "[0-9][0-9:. ,-]* ERROR .*|[0-9][0-9:. ,-]* WARN (?!.*(%s)).*"
                            .formatted(EXCUSED));

    @Test
    void noServiceLogsAWarningOrAnError() throws IOException {
        for (ServiceInstance instance : Suite.get().fleet().instances()) {
            List<String> log = Files.readAllLines(instance.server().process().log().path());
            List<String> start =
                    log.stream().takeWhile(line -> !line.contains(" started in ")).toList();

            assertThat(start).as("%s", instance).hasSizeLessThan(log.size());
            assertThat(start.stream().filter(WARNING.asMatchPredicate()))
                    .as("%s", instance)
                    .isEmpty();
        }
    }
}
