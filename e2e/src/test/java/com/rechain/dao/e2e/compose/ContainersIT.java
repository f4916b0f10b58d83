package com.rechain.dao.e2e.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.rechain.dao.e2e.support.Command;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Waiting;
import com.rechain.dao.services.ServiceName;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Properties of the images and containers: users, file systems, warm-up and replication. */
@Isolated("has the platform to itself")
// Before the tests that stop servers, which may cause warnings.
@Order(1)
class ContainersIT {
    private static final Pattern WARNING =
            Pattern.compile("\\b(WARN|WARNING|ERROR|SEVERE|FATAL)\\b|\\[[Ww]arning]");

    /** The warnings that docs/one-machine.md lists, and those that only a slow machine causes. */
    private static final Pattern NOT_OURS =
            Pattern.compile(
                    "Memory overcommit|Performing controller activation|BlockedThreadChecker|Timeout waiting for reply of binlog"
                            + "|channel manager timed out"
                            // The JVM of Kafka's image, if it is version 24 or newer.
                            + "|kafka-1 +\\| WARNING: ");

    private static final Command DOCKER = Command.of("docker");
    private static final String VERSION = System.getenv().getOrDefault("DAO_VERSION", "dev");

    @ParameterizedTest
    @EnumSource(ServiceName.class)
    void anImageRunsAsAnUnprivilegedUserAndContainsNoSecret(ServiceName service) {
        String config =
                DOCKER.run(
                        "image",
                        "inspect",
                        "-f",
                        "{{.Config.User}} {{.Config.Env}}",
                        "rechain-dao/" + service.text() + ":" + VERSION);

        assertThat(config).startsWith("10001:10001 ").doesNotContain("SECRET", "PASSWORD", "KEY");
    }

    // A running container uses its AOT cache: see the JVM options of ComposeStack.
    @ParameterizedTest
    @EnumSource(ServiceName.class)
    void aContainerCanWriteOnlyToItsTemporaryFolder(ServiceName service) {
        String container = ComposeStack.get().containers(service.text()).getFirst();

        assertThat(
                        DOCKER.run(
                                "exec",
                                container,
                                "sh",
                                "-c",
                                "touch /tmp/x && ! touch /app/x 2>/dev/null && id -u"))
                .isEqualTo("10001");
    }

    /** Does not check response times, because they depend on the machine. */
    @ParameterizedTest
    @ValueSource(strings = {"user-service", "proposal-service"})
    void aHealthyContainerHasWarmedUp(String service) {
        assertThat(ComposeStack.get().containers(service))
                .isNotEmpty()
                .allSatisfy(container ->
                        assertThat(DOCKER.run("logs", container)).contains("Warmed up with"));
    }

    @Test
    void theFirstStartAndAJourneyLogNoWarning() {
        assertThat(Platform.firstFailure()).isEmpty();

        assertThat(ComposeStack.get().log())
                .anyMatch(line -> line.contains("Migrated schema users"))
                .anyMatch(line -> line.contains("Warmed up with"))
                .filteredOn(WARNING.asPredicate().and(NOT_OURS.asPredicate().negate()))
                .isEmpty();
    }

    @Test
    void waitingForAServerDoesNotFloodTheLog() {
        assertThat(ComposeStack.get().log().stream().filter(line -> !line.startsWith("kafka-1")))
                .anyMatch(line -> line.startsWith("create-topics"))
                .hasSizeLessThan(5_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"check-public-url", "voting-service"})
    void aPublicUrlWithAPathIsRefused(String service) {
        assertThatIllegalStateException()
                .isThrownBy(() ->
                        ComposeStack.get().runWithPublicUrl(service, "https://example.org/vote"))
                .withMessageContaining("refusing to start: DAO_PUBLIC_URL must be like");
    }

    @Test
    void aCommitWaitsUntilTheReplicaHasReceivedIt() {
        // If the replica was too slow, the primary stops waiting for it until it has caught up.
        String status = Waiting.until(ContainersIT::semiSynchronous, line -> !line.endsWith("OFF"));

        assertThat(status).matches("Rpl_semi_sync_source_status\\s+ON");
    }

    private static String semiSynchronous() {
        return ComposeStack.get()
                .inside(
                        "mysql-primary",
                        "sh",
                        "-c",
                        "MYSQL_PWD=$MYSQL_ROOT_PASSWORD mysql --no-defaults -h 127.0.0.1 -uroot -N"
                                + " -e \"SHOW STATUS LIKE 'Rpl_semi_sync_source_status'\"");
    }

    @Test
    void theReplicaRefusesWrites() {
        String readOnly =
                ComposeStack.get()
                        .inside(
                                "mysql-replica",
                                "sh",
                                "-c",
                                "MYSQL_PWD=$MYSQL_ROOT_PASSWORD mysql --no-defaults -h 127.0.0.1 -uroot -N"
                                        + " -e 'SELECT @@super_read_only'");

        assertThat(readOnly).endsWith("1");
    }
}
