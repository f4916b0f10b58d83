package com.rechain.dao.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.chart.render.Chart;
import com.rechain.dao.chart.render.Manifests;
import org.junit.jupiter.api.Test;

/** The notes that Helm prints after an installation, and the pod of {@code helm test}. */
class ReleaseTest {
    @Test
    void notesSayHowToReachTheGateway() {
        assertThat(Chart.trial().notes())
                .contains("kubectl -n dao port-forward svc/dao-gateway 8080:80");
        assertThat(Chart.external().notes()).contains("https://dao.example.org/");
    }

    @Test
    void warnsAboutRiskyValues() {
        assertThat(Chart.trial().notes())
                .contains("global.trial.enabled:")
                .contains("DAO_SESSIONS_SECURE_COOKIE is false")
                .doesNotContain("has one replica");
        assertThat(Chart.external().notes())
                .contains("voting-service has one replica")
                .contains("voting-service.database.replicaUrl is empty")
                .contains("all pods of media-service are on one node");
        assertThat(Chart.scenario("production").notes()).doesNotContain("Look at these");
    }

    @Test
    void notesSayWhetherMailIsSent() {
        assertThat(Chart.external().notes())
                .contains("NO MAIL IS SENT, because global.smtp.host is empty.");
        assertThat(Chart.scenario("production").notes())
                .contains("Mail is sent as dao@example.org through smtp.example.org:587.");
    }

    @Test
    void notesSayWhetherPasskeysAndWebhooksAreOff() {
        assertThat(
                        Chart.trial()
                                .with("global", "{publicUrl: '', trial: {mailCatcher: false}}")
                                .notes())
                .contains("NO PASSKEYS", "Proposals send NO WEBHOOKS", "Spaces send NO WEBHOOKS");
        assertThat(
                        Chart.trial()
                                .with("global.publicUrl", "http://localhost:8080")
                                .with("proposal-service.webhooks.enabled", "true")
                                .with("notification-service.webhooks.enabled", "true")
                                .notes())
                .doesNotContain("NO PASSKEYS", "NO WEBHOOKS");
    }

    @Test
    void notesSayWhoOperatesThePlatform() {
        assertThat(Chart.external().notes()).contains("NO OPERATOR of the platform is named.");
        assertThat(
                        Chart.external()
                                .with("user-service.operators", "[ada, charles@example.org]")
                                .notes())
                .contains("The platform is operated by ada, charles@example.org, and by")
                .doesNotContain("NO OPERATOR");
    }

    @Test
    void notesSayWhetherThereIsAnImprint() {
        assertThat(Chart.external().notes()).contains("The web app has NO IMPRINT");
        assertThat(Chart.external().with("global.brand.configMap", "our-brand").notes())
                .contains("legal texts of the ConfigMap our-brand", "deployment/dao-gateway")
                .doesNotContain("NO IMPRINT");
    }

    @Test
    void notesNameTheRedirectUriOfASignInProvider() {
        Chart production = Chart.scenario("production");

        assertThat(
                        production
                                .with(
                                        "user-service.oidc",
                                        "{issuer: 'https://login.example.org', clientId: dao, secretName: dao-oidc}")
                                .notes())
                .contains("https://dao.example.org/sign-in/callback");
        assertThat(production.notes()).doesNotContain("redirect URI");
    }

    @Test
    void helmTestRequestsTheHealthOfEveryService() {
        JsonNode pod = Chart.trial().render().one("Pod", "dao-test");

        assertThat(pod.at("/metadata/annotations/helm.sh~1hook").asText()).isEqualTo("test");
        assertThat(Manifests.elements(pod.at("/spec/containers/0/args")).skip(2))
                .extracting(JsonNode::asText)
                .containsExactly(
                        "dao-user-service-headless:9000/q/health/ready",
                        "dao-proposal-service-headless:9000/q/health/ready",
                        "dao-voting-service-headless:9000/q/health/ready",
                        "dao-notification-service-headless:9000/q/health/ready",
                        "dao-media-service-headless:9000/q/health/ready",
                        "dao-gateway-headless:9000/q/health/ready",
                        "dao-gateway:80/health");
    }
}
