package com.rechain.dao.perf.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.rechain.dao.perf.cli.CommandLines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VisitCostTest {

    private static final VisitCost COST =
            new VisitCost(
                    "a test",
                    Map.of(
                            "gateway",
                            2_000.0,
                            "voting-service",
                            100.0,
                            "primary",
                            400.0,
                            "redis",
                            200.0),
                    Map.of("gateway", 4.0, "voting-service", 1.0),
                    Map.of());

    @Test
    void aPodScalesOutAtSeventyPercentOfItsCore() {
        // 500 us for a request.
        assertThat(COST.threshold("gateway")).isEqualTo(1_400);
    }

    @Test
    void plansForThePeopleAndForAMillion() {
        CapacityCommand command = new CapacityCommand();
        CommandLines.parse(command, List.of("--people", "30000"));

        assertThat(command.planVisits(COST))
                .containsSubsequence(
                        "30,000 people open 1,000 pages a second",
                        "| gateway | 4,000 | 2.00 | 3 | 1400 |",
                        "1,000,000 people",
                        // Its 200,000 streams need more pods than its CPU does.
                        "| voting-service | 33,333 | 3.33 | 58 | 7000 |",
                        "| redis | 6.67 | 1 | 105,000 |",
                        "| primary | 13.33 | 4 | 210,000 |",
                        "First to give way: redis");
    }

    @Test
    void theThresholdsForProductionFollowFromTheShippedCost() throws IOException {
        Path root = Path.of("..");
        VisitCost shipped = VisitCost.read(root.resolve(VisitCost.SHIPPED));
        JsonNode values =
                new YAMLMapper()
                        .readTree(
                                root.resolve("helm/rechain-dao/ci/production-values.yaml")
                                        .toFile());

        assertThat(shipped.requests().keySet())
                .hasSize(5)
                .allSatisfy(service -> {
                    assertThat(values.path(service).at("/autoscaling/requestsPerSecond").asLong())
                            .as(service)
                            .isEqualTo(shipped.threshold(service));
                    assertThat(values.path(service).at("/resources/requests/cpu").asText())
                            .as(service)
                            .isEqualTo("1");
                });
    }
}
