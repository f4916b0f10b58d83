package com.rechain.dao.gateway.runtime.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.rechain.dao.gateway.support.GatewayUnderTest;
import com.rechain.dao.gateway.support.ScriptedService;
import com.rechain.dao.gateway.support.TestTls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** h2spec checks the gateway against RFC 7540 and 7541. */
class H2specIT {
    private static final Path H2SPEC =
            Path.of(System.getProperty("user.home"), ".cache/rechain-dao/strangers/bin/h2spec");
    private static final Pattern FAILED = Pattern.compile("× \\d+: (.*)");

    /**
     * The cases that may fail. Netty's decoder decides them before the gateway sees a request: it
     * drops the frame or resets the stream, where h2spec wants another error. None is forwarded.
     */
    private static final List<String> DIFFERENCES =
            List.of(
                    "half closed (remote): Sends a HEADERS frame",
                    "closed: Sends a HEADERS frame",
                    "Sends stream identifier that is numerically smaller than previous");

    @Test
    void theGatewaySpeaksHttp2AndHoldsNothingAfterBrokenFrames() throws Exception {
        assumeTrue(Files.isExecutable(H2SPEC), "needs h2spec: e2e/src/test/install-strangers");
        try (ScriptedService service =
                        ScriptedService.handling(request ->
                                request.end()
                                        .onSuccess(_ -> request.response().end("{\"id\":1}")));
                GatewayUnderTest gateway =
                        GatewayUnderTest.builder()
                                .users(service)
                                .tls(TestTls::offerBothVersions)
                                .start()) {
            String report = h2spec(gateway.port());

            List<String> failed =
                    FAILED.matcher(report)
                            .results()
                            .map(found -> found.group(1))
                            .distinct()
                            .toList();
            assertThat(report).containsPattern("14\\d tests, ");
            assertThat(failed).as(report).isSubsetOf(DIFFERENCES);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> gateway.gateway().draining().inFlight() == 0);
        }
    }

    private static String h2spec(int port) throws Exception {
        String options =
                "--tls --insecure --timeout 5 --host 127.0.0.1 --path /api/v1/users/1 --port "
                        + port;
        Process process =
                new ProcessBuilder((H2SPEC + " " + options).split(" "))
                        .redirectErrorStream(true)
                        .start();
        return new String(process.getInputStream().readAllBytes(), UTF_8);
    }
}
