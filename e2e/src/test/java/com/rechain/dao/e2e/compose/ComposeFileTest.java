package com.rechain.dao.e2e.compose;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.services.Schema;
import com.rechain.dao.services.ServiceName;
import com.rechain.dao.test.folder.DaoRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.yaml.snakeyaml.Yaml;

/** The defaults of {@code compose.yaml}, which must suit a machine with two cores. */
class ComposeFileTest {
    private static final Pattern DEFAULT = Pattern.compile("\\$\\{\\w+:-([^}]*)}");

    private static JsonNode containers;

    @BeforeAll
    static void read() throws IOException {
        String text = Files.readString(DaoRoot.path().resolve("compose.yaml"));
        // Jackson alone does not follow the anchors of the file.
        Object file = new Yaml().load(DEFAULT.matcher(text).replaceAll("$1"));
        JsonNode whole = new ObjectMapper().valueToTree(file);
        containers = whole.path("services");
    }

    @Test
    void healthIsCheckedAtMostEveryTenSeconds() {
        List<JsonNode> checks = containers.findValues("healthcheck");

        assertThat(checks)
                .filteredOn(check -> !check.path("disable").asBoolean())
                .hasSizeGreaterThan(4)
                .allMatch(check -> duration(check.path("interval")).toSeconds() >= 10);
    }

    @ParameterizedTest
    @EnumSource(ServiceName.class)
    void thereIsOneInstanceOfAService(ServiceName service) {
        assertThat(containers.path(service.text()).at("/deploy/replicas").asText()).isEqualTo("1");
    }

    /** WarmUpIT tests that an instance is not ready before that. */
    @ParameterizedTest
    @EnumSource(ServiceName.class)
    void aServiceIsHealthyOnceItHasWarmedUp(ServiceName service) {
        JsonNode container = containers.path(service.text());

        assertThat(container.at("/healthcheck/test").toString()).contains("/q/health/ready");
        assertThat(duration(container.at("/environment/DAO_WARM_UP_TIME"))).isPositive();
    }

    @ParameterizedTest
    @EnumSource(Schema.class)
    void aBackupHasEverySchema(Schema schema) {
        JsonNode backup = containers.at("/backup/environment");
        String variable = "DAO_BACKUP_" + schema.name();

        assertThat(backup.path(variable + "_URL").asText()).endsWith("/" + schema.schemaName());
        assertThat(backup.path(variable + "_USERNAME").asText())
                .isEqualTo(schema.schemaName() + "_owner");
        assertThat(backup.path(variable + "_PASSWORD").asText())
                .isEqualTo("${DAO_DB_" + schema.name() + "_OWNER_PASSWORD}");
    }

    @Test
    void aBackupHasTheFilesOfMediaService() {
        JsonNode media = containers.path("media-service");
        JsonNode backup = containers.path("backup");

        assertThat(media.path("environment").properties())
                .filteredOn(variable -> variable.getKey().matches("DAO_MEDIA_(STORE|FOLDER|S3_.*)"))
                .hasSizeGreaterThan(8)
                .isSubsetOf(backup.path("environment").properties());
        assertThat(backup.path("volumes")).containsAll(media.path("volumes"));
    }

    @Test
    void thePublicAddressHasANameSoThatPasskeysWork() {
        assertThat(containers.findValuesAsText("DAO_PUBLIC_URL"))
                .containsOnly("http://localhost:8080");
    }

    @ParameterizedTest
    @EnumSource(Schema.class)
    void aServiceStartsAfterItsTopicsExistAndThePublicUrlIsChecked(Schema schema) {
        assertThat(containers.at("/create-topics/command"))
                .map(JsonNode::asText)
                .containsAll(schema.topic().stream().toList());
        assertThat(containers.path(schema.service()).path("depends_on").fieldNames())
                .toIterable()
                .contains("create-topics", "migrate-" + schema.schemaName());
        assertThat(
                        containers
                                .at("/migrate-" + schema.schemaName() + "/depends_on")
                                .has("check-public-url"))
                .isTrue();
    }

    @Test
    void aBackupIsMadeOnlyOnRequest() {
        assertThat(containers.at("/backup/profiles")).isNotEmpty();
    }

    /** Reads a time such as {@code 10s}. */
    private static Duration duration(JsonNode time) {
        return Duration.parse("PT" + time.asText());
    }
}
