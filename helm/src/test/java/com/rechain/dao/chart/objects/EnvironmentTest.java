package com.rechain.dao.chart.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.chart.render.Chart;
import com.rechain.dao.chart.render.Manifests;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The environment variables that the chart sets for each service. */
class EnvironmentTest {
    private final Manifests rendered = Chart.scenario("production").render();

    @Test
    void namesPrimaryReplicaAndBothAccounts() {
        JsonNode voting = rendered.container("voting-service");

        assertThat(rendered.variable("voting-service", "DAO_DB_PRIMARY_URL"))
                .isEqualTo("jdbc:mysql://voting-primary.example.org:3306/voting");
        assertThat(rendered.variable("voting-service", "DAO_DB_REPLICA_URL"))
                .isEqualTo("jdbc:mysql://voting-replica.example.org:3306/voting");
        assertThat(Manifests.secret(voting, "DAO_DB_USERNAME"))
                .isEqualTo("dao-voting-app/username");
        assertThat(Manifests.secret(voting, "DAO_DB_REPLICA_PASSWORD"))
                .isEqualTo("dao-voting-read/password");
    }

    @Test
    void readsFromThePrimaryWhereThereIsNoReplica() {
        assertThat(Chart.external().render().variable("voting-service", "DAO_DB_REPLICA_URL"))
                .isEqualTo("jdbc:mysql://mysql.data:3306/voting");
    }

    static List<String> services() {
        return List.of(
                "user-service",
                "proposal-service",
                "voting-service",
                "notification-service",
                "media-service",
                "gateway");
    }

    @ParameterizedTest
    @MethodSource("services")
    void servingPodsDoNotHaveTheOwnersAccount(String service) {
        assertThat(rendered.container(service).path("env"))
                .extracting(variable -> variable.path("name").asText())
                .doesNotContain("DAO_DB_OWNER_USERNAME", "DAO_DB_OWNER_PASSWORD")
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @MethodSource("services")
    void hasNoPasswordInPlainText(String service) {
        assertThat(rendered.container(service).path("env"))
                .filteredOn(variable ->
                        variable.path("name").asText().matches(".*(PASSWORD|SECRET|KEY)$"))
                .allMatch(variable -> variable.has("valueFrom"));
    }

    @Test
    void theGatewayFindsEveryInstanceByDns() {
        assertThat(rendered.variable("gateway", "DAO_GATEWAY_USER_SERVICE"))
                .isEqualTo("dns:http://dao-user-service-headless:8080");
        assertThat(rendered.variable("gateway", "DAO_GATEWAY_PROPOSAL_SERVICE"))
                .isEqualTo("dns:http://dao-proposal-service-headless:8080");
        assertThat(rendered.variable("gateway", "DAO_GATEWAY_VOTING_SERVICE"))
                .isEqualTo("dns:http://dao-voting-service-headless:8080");
        assertThat(rendered.variable("gateway", "DAO_GATEWAY_NOTIFICATION_SERVICE"))
                .isEqualTo("dns:http://dao-notification-service-headless:8080");
        assertThat(rendered.variable("gateway", "DAO_GATEWAY_MEDIA_SERVICE"))
                .isEqualTo("dns:http://dao-media-service-headless:8080");
    }

    @Test
    void userServiceKnowsWhereTheOtherPartsOfAPersonsDataAre() {
        assertThat(rendered.variable("user-service", "DAO_PROPOSAL_SERVICE_URL"))
                .isEqualTo("http://dao-proposal-service:8080");
        assertThat(rendered.variable("user-service", "DAO_VOTING_SERVICE_URL"))
                .isEqualTo("http://dao-voting-service:8080");
        assertThat(rendered.variable("user-service", "DAO_NOTIFICATION_SERVICE_URL"))
                .isEqualTo("http://dao-notification-service:8080");
        assertThat(rendered.variable("user-service", "DAO_MEDIA_SERVICE_URL"))
                .isEqualTo("http://dao-media-service:8080");
    }

    @Test
    void sendsMailThroughTheConfiguredServer() {
        Manifests production = Chart.scenario("production").render();
        JsonNode sender = production.container("notification-service");

        assertThat(production.variable("notification-service", "DAO_MAIL_ENABLED"))
                .isEqualTo("true");
        assertThat(production.variable("notification-service", "DAO_MAIL_FROM"))
                .isEqualTo("dao@example.org");
        assertThat(production.variable("notification-service", "DAO_SMTP_HOST"))
                .isEqualTo("smtp.example.org");
        assertThat(production.variable("notification-service", "DAO_SMTP_PORT")).isEqualTo("587");
        assertThat(production.variable("notification-service", "DAO_SMTP_TLS"))
                .isEqualTo("REQUIRED");
        assertThat(production.variable("notification-service", "DAO_PUBLIC_URL"))
                .isEqualTo("https://dao.example.org");
        assertThat(Manifests.secret(sender, "DAO_SMTP_USER")).isEqualTo("dao-smtp/username");
        assertThat(Manifests.secret(sender, "DAO_SMTP_PASSWORD")).isEqualTo("dao-smtp/password");
        assertThat(production.container("user-service").toString()).doesNotContain("DAO_SMTP");
    }

    @Test
    void oauthTakesThePlaceOfTheSmtpPasswordAndItsIssuerCanBeReached() {
        String url = "https://login.example.org:8443/token";
        Manifests oauth =
                Chart.scenario("production")
                        .with(
                                "global.smtp.oauth",
                                "{tokenUrl: '"
                                        + url
                                        + "', clientId: dao, refreshTokenKey: refresh}")
                        .render();
        JsonNode sender = oauth.container("notification-service");

        assertThat(oauth.variable("notification-service", "DAO_SMTP_OAUTH_TOKEN_URL"))
                .isEqualTo(url);
        assertThat(oauth.variable("notification-service", "DAO_SMTP_OAUTH_CLIENT_ID"))
                .isEqualTo("dao");
        assertThat(Manifests.secret(sender, "DAO_SMTP_OAUTH_CLIENT_SECRET"))
                .isEqualTo("dao-smtp/client-secret");
        assertThat(Manifests.secret(sender, "DAO_SMTP_OAUTH_REFRESH_TOKEN"))
                .isEqualTo("dao-smtp/refresh");
        assertThat(sender.toString()).doesNotContain("DAO_SMTP_PASSWORD");
        assertThat(oauth.one("NetworkPolicy", "dao-notification-service").findValuesAsText("port"))
                .contains("8443");
    }

    @Test
    void passesOnTheLimitsOfTheMailProvider() {
        Manifests limited =
                Chart.scenario("production")
                        .with(
                                "global.smtp",
                                "{tls: IMPLICIT, heloName: out.example.org, perMinute: 30}")
                        .render();

        assertThat(limited.variable("notification-service", "DAO_SMTP_TLS")).isEqualTo("IMPLICIT");
        assertThat(limited.variable("notification-service", "DAO_SMTP_HELO_NAME"))
                .isEqualTo("out.example.org");
        assertThat(limited.variable("notification-service", "DAO_MAIL_PER_MINUTE")).isEqualTo("30");
        assertThat(limited.variable("notification-service", "DAO_MAIL_CONNECTIONS")).isEqualTo("1");
    }

    @Test
    void anOperatorsOwnNumberOfMailConnectionsStays() {
        Manifests own =
                Chart.scenario("production")
                        .with("notification-service.env", "{DAO_MAIL_CONNECTIONS: '8'}")
                        .render();

        assertThat(own.variable("notification-service", "DAO_MAIL_CONNECTIONS")).isEqualTo("8");
        assertThat(own.container("notification-service").toString())
                .containsOnlyOnce("DAO_MAIL_CONNECTIONS");
    }

    @Test
    void sendsNoMailWithoutAServer() {
        Manifests external = Chart.external().render();

        assertThat(external.variable("notification-service", "DAO_MAIL_ENABLED"))
                .isEqualTo("false");
        assertThat(external.container("notification-service").toString())
                .doesNotContain("DAO_SMTP");
    }

    @Test
    void safeMayFrameTheAppOnlyIfItsOriginIsNamed() {
        Manifests framed =
                Chart.scenario("production")
                        .with("gateway.safeAppOrigin", "https://safe.example")
                        .render();

        assertThat(framed.variable("gateway", "DAO_GATEWAY_SAFE_APP_ORIGIN"))
                .isEqualTo("https://safe.example");
        assertThat(rendered.container("gateway").toString()).doesNotContain("SAFE_APP");
    }

    @Test
    void browsersRunNewRelicsAgentOnlyForAnAccount() {
        Manifests watched =
                Chart.scenario("production")
                        .with(
                                "gateway.newRelicBrowser",
                                "{applicationId: '1134', licenseKey: NRJS-1a, beacon: bam.eu01.nr-data.net}")
                        .render();

        assertThat(watched.variable("gateway", "DAO_GATEWAY_NEW_RELIC_APPLICATION_ID"))
                .isEqualTo("1134");
        assertThat(watched.variable("gateway", "DAO_GATEWAY_NEW_RELIC_LICENSE_KEY"))
                .isEqualTo("NRJS-1a");
        assertThat(watched.variable("gateway", "DAO_GATEWAY_NEW_RELIC_BEACON"))
                .isEqualTo("bam.eu01.nr-data.net");
        assertThat(watched.variable("gateway", "DAO_GATEWAY_NEW_RELIC_AGENT_VERSION"))
                .isEqualTo("current");
        assertThat(rendered.container("gateway").toString())
                .doesNotContain("DAO_GATEWAY_NEW_RELIC");
    }

    @Test
    void appAndMailsHaveTheLookOfTheOperator() {
        Manifests branded =
                Chart.external()
                        .with(
                                "global.brand",
                                "{name: 'Söhne & \"Co\"', color: '#0057a8', configMap: our-brand}")
                        .render();

        for (String service : List.of("gateway", "notification-service", "user-service")) {
            assertThat(branded.variable(service, "DAO_BRAND_NAME")).isEqualTo("Söhne & \"Co\"");
            assertThat(branded.variable(service, "DAO_BRAND_COLOR")).isEqualTo("#0057a8");
        }
        assertThat(branded.variable("gateway", "DAO_BRAND_FOLDER")).isEqualTo("/brand");
        assertThat(branded.container("gateway").path("volumeMounts").toString())
                .contains("\"mountPath\":\"/brand\"");
        assertThat(branded.one("Deployment", "dao-gateway").toString())
                .contains("\"configMap\":{\"name\":\"our-brand\"}");
        assertThat(branded.one("Deployment", "dao-notification-service").toString())
                .doesNotContain("our-brand");
        assertThat(rendered.container("gateway").toString()).doesNotContain("DAO_BRAND", "/brand");
    }

    @Test
    void peopleSignInWithTheConfiguredProvider() {
        Manifests provided =
                Chart.scenario("production")
                        .with(
                                "user-service.oidc",
                                "{issuer: 'https://login.example.org', clientId: dao, name: Members, secretName: dao-oidc}")
                        .render();

        assertThat(provided.variable("user-service", "DAO_OIDC_ISSUER"))
                .isEqualTo("https://login.example.org");
        assertThat(provided.variable("user-service", "DAO_OIDC_CLIENT_ID")).isEqualTo("dao");
        assertThat(provided.variable("user-service", "DAO_OIDC_NAME")).isEqualTo("Members");
        assertThat(Manifests.secret(provided.container("user-service"), "DAO_OIDC_CLIENT_SECRET"))
                .isEqualTo("dao-oidc/client-secret");
        assertThat(provided.container("gateway").toString()).doesNotContain("DAO_OIDC");
        assertThat(rendered.container("user-service").toString()).doesNotContain("DAO_OIDC");
    }

    @Test
    void findsRedisBySentinelsOrAsACluster() {
        Manifests one = Chart.external().render();
        Manifests sentinel =
                Chart.external().with("global.redis", "{mode: sentinel, masterName: dao}").render();
        Manifests cluster = Chart.external().with("global.redis", "{mode: cluster}").render();

        assertThat(one.container("user-service").path("env"))
                .extracting(variable -> variable.path("name").asText())
                .contains("DAO_REDIS_URL")
                .doesNotContain("DAO_REDIS_MODE", "DAO_REDIS_MASTER_NAME");
        assertThat(sentinel.variable("user-service", "DAO_REDIS_MODE")).isEqualTo("sentinel");
        assertThat(sentinel.variable("user-service", "DAO_REDIS_MASTER_NAME")).isEqualTo("dao");
        assertThat(cluster.variable("voting-service", "DAO_REDIS_MODE")).isEqualTo("cluster");
    }

    @Test
    void webhooksAreSignedWithASecret() {
        Manifests external =
                Chart.external()
                        .with(
                                "proposal-service.webhooks",
                                "{enabled: true, secretName: dao-webhook}")
                        .render();
        Manifests trial = Chart.trial().with("proposal-service.webhooks.enabled", "true").render();

        assertThat(
                        Manifests.secret(
                                external.container("proposal-service"),
                                "DAO_PROPOSAL_WEBHOOK_SECRET"))
                .isEqualTo("dao-webhook/webhook");
        assertThat(
                        Manifests.secret(
                                trial.container("proposal-service"), "DAO_PROPOSAL_WEBHOOK_SECRET"))
                .isEqualTo("dao-trial/webhook");
        assertThat(rendered.container("proposal-service").path("env"))
                .extracting(variable -> variable.path("name").asText())
                .doesNotContain("DAO_PROPOSAL_WEBHOOK_SECRET");
    }

    @Test
    void theGatewayHasNoDatabaseKafkaOrTokenSettings() {
        assertThat(rendered.container("gateway").path("env"))
                .extracting(variable -> variable.path("name").asText())
                .noneMatch(name -> name.matches("DAO_(DB|KAFKA|TOKENS).*"));
    }

    @Test
    void setsTheTrustedProxies() {
        Manifests aws = Chart.scenario("aws").render();

        assertThat(aws.variable("gateway", "DAO_GATEWAY_FORWARDED_TRUSTED_PROXIES"))
                .isEqualTo("10.0.0.0/20");
        assertThat(aws.variable("user-service", "DAO_TRUSTED_PROXIES")).isEqualTo("10.0.0.0/16");
    }

    @Test
    void namesTheOperatorsToUserServiceOnly() {
        Manifests named =
                Chart.external()
                        .with("user-service.operators", "[ada, charles@example.org]")
                        .render();

        assertThat(named.variable("user-service", "DAO_OPERATORS"))
                .isEqualTo("ada,charles@example.org");
        assertThat(named.container("proposal-service").toString()).doesNotContain("DAO_OPERATORS");
        assertThat(Chart.external().render().container("user-service").toString())
                .doesNotContain("DAO_OPERATORS");
    }

    @Test
    void sendsTracesWhereAsked() {
        assertThat(rendered.variable("gateway", "DAO_OTEL_ENABLED")).isEqualTo("true");
        assertThat(rendered.variable("gateway", "DAO_OTEL_ENDPOINT"))
                .isEqualTo("http://otel-collector.monitoring:4318");
        assertThat(rendered.variable("gateway", "DAO_OTEL_SAMPLE_RATIO")).isEqualTo("0.05");
        assertThat(Chart.external().render().variable("gateway", "DAO_OTEL_ENABLED"))
                .isEqualTo("false");
    }

    @Test
    void reportsToNewRelicByAgentAndByOtlp() {
        Manifests aws = Chart.scenario("aws").render();
        JsonNode gateway = aws.container("gateway");
        JsonNode pod = aws.one("Deployment", "dao-gateway").at("/spec/template/spec");

        assertThat(aws.variable("gateway", "JAVA_OPTS_APPEND"))
                .isEqualTo("-javaagent:/newrelic/newrelic.jar");
        assertThat(aws.variable("gateway", "NEW_RELIC_APP_NAME")).isEqualTo("rechain-dao/gateway");
        assertThat(Manifests.secret(gateway, "NEW_RELIC_LICENSE_KEY"))
                .isEqualTo("new-relic/license-key");
        assertThat(pod.at("/initContainers/0/name").asText()).isEqualTo("newrelic");
        assertThat(aws.variable("gateway", "DAO_METRICS_OTLP_ENABLED")).isEqualTo("true");
        assertThat(Manifests.secret(gateway, "DAO_METRICS_OTLP_HEADERS"))
                .isEqualTo("new-relic/headers");
    }

    @Test
    void addsExtraVariables() {
        Manifests extended =
                Chart.external()
                        .with(
                                "voting-service",
                                "{env: {A: '{{ .Release.Name }}'}, extraEnv: [{name: B, value:"
                                        + " b}]}")
                        .with("global.extraEnv", "[{name: C, value: c}]")
                        .render();

        assertThat(extended.variable("voting-service", "A")).isEqualTo("dao");
        assertThat(extended.variable("voting-service", "B")).isEqualTo("b");
        assertThat(extended.variable("voting-service", "C")).isEqualTo("c");
    }
}
