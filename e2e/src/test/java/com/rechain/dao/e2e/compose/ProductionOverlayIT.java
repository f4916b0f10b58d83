package com.rechain.dao.e2e.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.e2e.support.Command;
import com.rechain.dao.test.folder.DaoRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What {@code docker compose} makes of {@code compose.production.yaml} and the {@code .env} that
 * {@code docs/install.md} shows. Starts no container.
 */
class ProductionOverlayIT {
    private static Command config;
    private static JsonNode containers;

    @BeforeAll
    static void followThePage(@TempDir Path folder) throws IOException {
        String page = Files.readString(DaoRoot.path().resolve("docs/install.md"));
        String added = page.replaceFirst("(?s).*?```properties\n(.*?)```.*", "$1");
        String secrets = Files.readString(DaoRoot.path().resolve(".env"));
        Path env = Files.writeString(folder.resolve(".env"), secrets + "DAO_VERSION=1\n" + added);

        config = Command.of("docker", "compose", "--env-file", env.toString(), "config");
        containers = new ObjectMapper().readTree(config.run("--format", "json")).path("services");
    }

    @Test
    void onlyTheProxyPublishesPortsAndOnlyOnIpv4() {
        assertThat(containers.properties())
                .filteredOn(container -> !container.getValue().path("ports").isEmpty())
                .extracting(Map.Entry::getKey)
                .containsExactly("proxy");
        assertThat(containers.findValuesAsText("published")).containsExactly("80", "443");
        assertThat(containers.findValuesAsText("host_ip")).containsExactly("0.0.0.0", "0.0.0.0");
    }

    @Test
    void everyContainerThatKeepsRunningHasALimitedLog() {
        assertThat(containers.properties())
                .filteredOn(container ->
                        container.getValue().path("restart").asText().equals("unless-stopped"))
                .hasSizeGreaterThan(10)
                .filteredOn(container ->
                        container.getValue().at("/logging/options/max-size").isMissingNode())
                .extracting(Map.Entry::getKey)
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "proxy, DAO_PUBLIC_URL, https://vote.example.org",
        "notification-service, DAO_PUBLIC_URL, https://vote.example.org",
        "notification-service, DAO_MAIL_ENABLED, true",
        "notification-service, DAO_SMTP_TLS, REQUIRED",
        "user-service, DAO_SESSIONS_SECURE_COOKIE, true",
        "proposal-service, DAO_PROPOSAL_MIN_VOTING_PERIOD, PT1M",
        "gateway, DAO_GATEWAY_FORWARDED_TRUSTED_PROXIES, '10.0.0.0/8,172.16.0.0/12,192.168.0.0/16'"
    })
    void aContainerHasItsSettingForProduction(String container, String variable, String value) {
        assertThat(containers.path(container).path("environment").path(variable).asText())
                .isEqualTo(value);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DAO_VERSION",
                "DAO_PUBLIC_URL",
                "DAO_OPERATORS",
                "DAO_MAIL_FROM",
                "DAO_SMTP_HOST",
                "DAO_TOKENS_KEY_ENCRYPTION_KEY",
                "DAO_DB_VOTING_APP_PASSWORD"
            })
    void aMissingVariableIsNamed(String variable) {
        assertThatIllegalStateException()
                .isThrownBy(() -> config.with(variable, "").run())
                .withMessageContaining("required variable " + variable + " is missing");
    }
}
