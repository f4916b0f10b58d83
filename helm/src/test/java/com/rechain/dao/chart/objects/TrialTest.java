package com.rechain.dao.chart.objects;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.chart.render.Chart;
import com.rechain.dao.chart.render.FakeApiServer;
import com.rechain.dao.chart.render.Manifests;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The databases, Redis and Kafka of a trial release, and their generated passwords. */
class TrialTest {
    private final Manifests trial = Chart.trial().render();

    @Test
    void isDisabledByDefault() {
        Manifests external = Chart.external().render();

        assertThat(external.names("StatefulSet")).isEmpty();
        assertThat(external.names("Secret")).isEmpty();
        assertThat(external.names("ConfigMap")).isEmpty();
    }

    @Test
    void startsAPrimaryAReplicaRedisAndKafka() {
        assertThat(trial.names("StatefulSet"))
                .containsExactly("dao-kafka", "dao-mysql-primary", "dao-mysql-replica");
        assertThat(trial.names("Deployment")).contains("dao-redis");
        assertThat(trial.names("Service"))
                .contains("dao-kafka", "dao-mysql-primary", "dao-mysql-replica", "dao-redis");
    }

    @Test
    void startsOnePodOfEachService() {
        assertThat(trial.all("Deployment"))
                .hasSize(8)
                .allMatch(one -> one.at("/spec/replicas").asInt() == 1);
    }

    @Test
    void servicesWaitTenMinutesForTheirDatabase() {
        for (String subject : List.of("user", "proposal", "voting", "notification", "media")) {
            String service = subject + "-service";
            assertThat(trial.variable(service, "DAO_MIGRATION_CONNECT_RETRIES")).isEqualTo("200");
            assertThat(trial.container(service).at("/startupProbe/failureThreshold").asInt())
                    .isEqualTo(600);
        }
    }

    @Test
    void sendsMailToTheCatcherWithLinksToThePortForward() {
        assertThat(trial.variable("notification-service", "DAO_MAIL_ENABLED")).isEqualTo("true");
        assertThat(trial.variable("notification-service", "DAO_SMTP_HOST")).isEqualTo("dao-mail");
        assertThat(trial.variable("notification-service", "DAO_PUBLIC_URL"))
                .isEqualTo("http://localhost:8080");
        assertThat(trial.one("Service", "dao-mail").at("/spec/ports").findValuesAsText("port"))
                .containsExactly(trial.variable("notification-service", "DAO_SMTP_PORT"));
        assertThat(Chart.trial().notes())
                .contains("port-forward deployment/dao-mail 8190")
                .doesNotContain("NO MAIL");
    }

    @Test
    void anSmtpServerTakesThePlaceOfTheCatcher() {
        Manifests rendered =
                Chart.trial()
                        .with("global.smtp", "{host: smtp.example.org, from: a@example.org}")
                        .render();

        assertThat(rendered.variable("notification-service", "DAO_SMTP_HOST"))
                .isEqualTo("smtp.example.org");
        assertThat(rendered.variable("notification-service", "DAO_SMTP_TLS")).isEqualTo("REQUIRED");
        assertThat(rendered.names("Deployment")).doesNotContain("dao-mail");
    }

    @Test
    void replicatesByTransactionIdsAndSemiSynchronously() {
        assertThat(mysql("primary").path("args"))
                .extracting(JsonNode::asText)
                .contains(
                        "--server-id=1",
                        "--gtid-mode=ON",
                        "--enforce-gtid-consistency=ON",
                        "--loose-rpl-semi-sync-source-enabled=ON");
        assertThat(mysql("replica").path("args"))
                .extracting(JsonNode::asText)
                .contains(
                        "--server-id=2",
                        "--gtid-mode=ON",
                        "--loose-rpl-semi-sync-replica-enabled=ON");
    }

    @Test
    void pointsTheServicesAtItsOwnServers() {
        assertThat(trial.variable("voting-service", "DAO_DB_PRIMARY_URL"))
                .isEqualTo("jdbc:mysql://dao-mysql-primary:3306/voting");
        assertThat(trial.variable("voting-service", "DAO_DB_REPLICA_URL"))
                .isEqualTo("jdbc:mysql://dao-mysql-replica:3306/voting");
        assertThat(trial.variable("voting-service", "DAO_REDIS_URL"))
                .isEqualTo("redis://dao-redis:6379");
        assertThat(trial.variable("voting-service", "DAO_KAFKA_BOOTSTRAP"))
                .isEqualTo("dao-kafka:9092");
        assertThat(Manifests.secret(trial.container("voting-service"), "DAO_DB_PASSWORD"))
                .isEqualTo("dao-trial/voting-app");
    }

    @Test
    void databaseAccountsHaveThePasswordsThatTheServicesUse() {
        assertThat(Manifests.secret(mysql("primary"), "VOTING_APP_PASSWORD"))
                .isEqualTo("dao-trial/voting-app");
        assertThat(trial.one("Secret", "dao-trial").path("data").properties()).hasSize(22);
    }

    @Test
    void generatedSecretsAreLongEnough() {
        JsonNode data = trial.one("Secret", "dao-trial").path("data");

        assertThat(decoded(data.path("internal"))).hasSizeGreaterThanOrEqualTo(24);
        assertThat(decoded(data.path("public-log"))).hasSizeGreaterThanOrEqualTo(24);
        assertThat(decoded(data.path("secret-ballots"))).hasSizeGreaterThanOrEqualTo(24);
        assertThat(Base64.getDecoder().decode(decoded(data.path("key-encryption")))).hasSize(32);
        assertThat(decoded(data.path("mysql-replicator"))).hasSizeLessThanOrEqualTo(32);
    }

    @Test
    void keepsExistingSecrets() {
        FakeApiServer.put(
                FakeApiServer.Kind.SECRET, "kept-trial", "\"data\": {\"voting-app\": \"b2xk\"}");
        try {
            JsonNode data =
                    Manifests.parse(Chart.trial().text("kept"))
                            .one("Secret", "kept-trial")
                            .path("data");

            assertThat(decoded(data.path("voting-app"))).isEqualTo("old");
            assertThat(decoded(data.path("voting-read"))).hasSize(32);
            assertThat(data.has("public-log")).as("a new key of the log").isFalse();
        } finally {
            FakeApiServer.remove("kept-trial");
        }
    }

    @Test
    void uninstallingKeepsTheSecretBecauseTheVolumesRemain() {
        assertThat(
                        trial.one("Secret", "dao-trial")
                                .at("/metadata/annotations/helm.sh~1resource-policy")
                                .asText())
                .isEqualTo("keep");
    }

    @Test
    void canUseAnExistingSecretInstead() {
        Manifests rendered =
                Chart.trial().with("global.trial.existingSecret", "passwords").render();

        assertThat(rendered.names("Secret")).isEmpty();
        assertThat(Manifests.secret(rendered.container("user-service"), "DAO_INTERNAL_SECRET"))
                .isEqualTo("passwords/internal");
    }

    private JsonNode mysql(String role) {
        return trial.one("StatefulSet", "dao-mysql-" + role).at("/spec/template/spec/containers/0");
    }

    private static String decoded(JsonNode value) {
        return new String(Base64.getDecoder().decode(value.asText()), UTF_8);
    }
}
