package com.rechain.dao.e2e.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.e2e.support.Suite;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs the blocks of {@code docs/tour.md}, in order, in one shell. */
@Order(1)
@Isolated("expects to be the only user")
class TourIT {
    @Test
    void theTourWorksAsWritten() throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder("sh", "-eu", "-c", Tour.script());
        shell.environment().put("API", Suite.get().fleet().url() + "/api/v1");
        Path output = Path.of("target", "tour.txt");
        shell.redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")));
        Process tour = shell.redirectErrorStream(true).redirectOutput(output.toFile()).start();
        boolean ended = tour.waitFor(5, TimeUnit.MINUTES);
        tour.destroyForcibly();
        String printed = Files.readString(output);

        assertThat(ended).as(printed).isTrue();
        assertThat(tour.exitValue()).as(printed).isZero();
        assertThat(printed)
                .contains("the same receipt, byte for byte", "the result is what it says it is")
                .contains("\"outcome\":\"SUCCEEDED\"");
    }
}
