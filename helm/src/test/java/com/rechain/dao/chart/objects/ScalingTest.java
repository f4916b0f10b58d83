package com.rechain.dao.chart.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.chart.render.Chart;
import com.rechain.dao.chart.render.FakeApiServer;
import com.rechain.dao.chart.render.FakeApiServer.Kind;
import com.rechain.dao.chart.render.Manifests;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The autoscalers and the pod disruption budgets. */
class ScalingTest {
    @Test
    void isDisabledByDefault() {
        assertThat(Chart.external().render().names("HorizontalPodAutoscaler")).isEmpty();
    }

    @Test
    void scalesOnlyOnCpuByDefault() {
        assertThat(metrics("{enabled: true}")).containsExactly("cpu");
    }

    @Test
    void scalesOnAllConfiguredMetrics() {
        JsonNode scaler =
                scaler(
                        "{enabled: true, cpuUtilization: 0, requestsPerSecond: 100, kafkaLag: 200, outboxAgeSeconds: 5}");

        assertThat(names(scaler))
                .containsExactly(
                        "http_server_requests_per_second",
                        "kafka_consumer_records_lag",
                        "dao_outbox_oldest_age_seconds");
        assertThat(scaler.at("/spec/metrics/0/pods/target/averageValue").asText()).isEqualTo("100");
        assertThat(scaler.at("/spec/metrics/1/pods/target/averageValue").asText()).isEqualTo("200");
        assertThat(scaler.at("/spec/metrics/2/external/target/value").asText()).isEqualTo("5");
        assertThat(
                        scaler.at(
                                        "/spec/metrics/2/external/metric/selector/matchLabels/application")
                                .asText())
                .isEqualTo("voting-service");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    switched on                          | 5 | false | false | Apply  | false | 5
                    switched on with a higher minimum    | 1 | false | false | Apply  | false | 2
                    the autoscaler has not acted yet     | 2 | true  | true  | Apply  | false | 2
                    the autoscaler has taken over        | 4 | true  | true  | Apply  | true  |
                    Helm 3 would delete the field        | 4 | true  | true  | Update | true  | 4
                    autoscaled since it was installed    | 4 | true  | false | Update | true  |
                    """)
    void anUpgradeKeepsThePodsThatRun(
            String state,
            int running,
            boolean isAutoscaled,
            boolean wasKept,
            String operation,
            boolean wasScaled,
            Integer replicas) {
        String name = "live-gateway";
        FakeApiServer.put(
                Kind.DEPLOYMENT,
                name,
                """
                "spec": {"replicas": %d},
                "metadata": {"annotations": {%s}, "managedFields": [{"operation": "%s"}%s]}
                """
                        .formatted(
                                running,
                                wasKept ? "\"rechain.dao/kept-replicas\": \"true\"" : "",
                                operation,
                                wasScaled
                                        ? ", {\"operation\": \"Update\", \"subresource\": \"scale\"}"
                                        : ""));
        if (isAutoscaled) {
            FakeApiServer.put(Kind.AUTOSCALER, name, "\"spec\": {}");
        }
        try {
            JsonNode deployment =
                    Manifests.parse(
                                    Chart.external()
                                            .with("gateway.autoscaling.enabled", "true")
                                            .text("live"))
                            .one("Deployment", name);

            assertThat(deployment.at("/spec/replicas").numberValue()).as(state).isEqualTo(replicas);
            assertThat(deployment.at("/metadata/annotations").has("rechain.dao/kept-replicas"))
                    .isEqualTo(replicas != null);
        } finally {
            FakeApiServer.remove(name);
        }
    }

    @Test
    void scalesUpAtOnceAndDownSlowly() {
        JsonNode behavior = scaler("{enabled: true}").at("/spec/behavior");

        assertThat(behavior.at("/scaleUp/stabilizationWindowSeconds").asInt(-1)).isZero();
        assertThat(behavior.at("/scaleDown/stabilizationWindowSeconds").asInt()).isEqualTo(300);
        assertThat(behavior.at("/scaleDown/policies/0/value").asInt()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{}|maxUnavailable|1",
                "{maxUnavailable: 2}|maxUnavailable|2",
                "{minAvailable: 1}|minAvailable|1",
                "{minAvailable: 50%}|minAvailable|50%"
            })
    void keepsSomePodsThroughADrain(String budget, String field, String value) {
        JsonNode spec =
                Chart.external()
                        .with("gateway", "{replicas: 3, podDisruptionBudget: " + budget + "}")
                        .render()
                        .one("PodDisruptionBudget", "dao-gateway")
                        .path("spec");

        assertThat(spec.path(field).asText()).isEqualTo(value);
        assertThat(spec.has("minAvailable") && spec.has("maxUnavailable")).isFalse();
        assertThat(spec.path("unhealthyPodEvictionPolicy").asText()).isEqualTo("AlwaysAllow");
    }

    @Test
    void theBudgetCanBeDisabled() {
        assertThat(
                        Chart.external()
                                .with("gateway.podDisruptionBudget.enabled", "false")
                                .render()
                                .names("PodDisruptionBudget"))
                .doesNotContain("dao-gateway")
                .contains("dao-user-service");
    }

    private static List<String> metrics(String autoscaling) {
        return names(scaler(autoscaling));
    }

    private static List<String> names(JsonNode scaler) {
        return Manifests.elements(scaler.at("/spec/metrics"))
                .map(metric -> metric.findValue("name").asText())
                .toList();
    }

    private static JsonNode scaler(String autoscaling) {
        return Chart.external()
                .with("voting-service.autoscaling", autoscaling)
                .render()
                .one("HorizontalPodAutoscaler", "dao-voting-service");
    }
}
