package com.rechain.dao.platform.http.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.vertx.http.runtime.CurrentVertxRequest;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class TableDownloadsTest {
    private static final int ROWS = 60;

    /** Longer than the buffers, so that each row is passed on while it is written. */
    private static final String CELL = "x".repeat(100_000);

    private Instant now = Instant.EPOCH;
    private final InstantSource clock = () -> now;

    @Test
    void aChecksumThatIsComputedAtOnceIsAPlainLine() throws IOException {
        assertThat(checksum(Duration.ZERO)).matches("SHA256 \\(ballots\\.csv\\) = [0-9a-f]{64}\n");
    }

    @Test
    void aChecksumThatTakesAMinuteSendsASpaceEveryFiveSeconds() throws IOException {
        String plain = checksum(Duration.ZERO);

        String slow = checksum(Duration.ofSeconds(1));

        assertThat(slow).isEqualTo(plain.replace("= ", "= " + " ".repeat(12)));
    }

    private String checksum(Duration forEachRow) throws IOException {
        TableContent content =
                table -> {
                    for (int row = 0; row < ROWS; row++) {
                        now = now.plus(forEachRow);
                        table.row(CELL);
                    }
                };
        TableDownloads downloads =
                new TableDownloads(new CurrentVertxRequest(), clock.withZone(ZoneOffset.UTC));
        StreamingOutput body =
                (StreamingOutput)
                        downloads.checksum("ballots", TableFormat.CSV, content).getEntity();
        ByteArrayOutputStream response = new ByteArrayOutputStream();
        body.write(response);
        return response.toString(UTF_8);
    }
}
