package com.rechain.dao.chart.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.chart.render.Chart;
import com.rechain.dao.chart.render.Manifests;
import org.junit.jupiter.api.Test;

class ChainsTest {

    private static final Manifests RENDERED =
            Chart.external()
                    .with("global.publicUrl", "https://dao.example.org")
                    .with("global.networkPolicy.chains.ports", "[8545]")
                    .with(
                            "user-service.chains",
                            "[{id: 1, name: Ethereum, secretName: nodes, callsPerDay: 3000000}, {id: 11155111, name: Sepolia, secretName: nodes, key: sepolia, leadSeconds: 900}]")
                    .render();

    @Test
    void theAddressesOfNodesComeFromSecrets() {
        JsonNode container = RENDERED.container("user-service");

        assertThat(Manifests.secret(container, "DAO_CHAINS_1_RPC_URLS"))
                .isEqualTo("nodes/rpc-urls");
        assertThat(Manifests.secret(container, "DAO_CHAINS_11155111_RPC_URLS"))
                .isEqualTo("nodes/sepolia");
        assertThat(RENDERED.variable("user-service", "DAO_CHAINS_1_NAME")).isEqualTo("Ethereum");
        assertThat(RENDERED.variable("user-service", "DAO_CHAINS_1_CALLS_PER_DAY"))
                .isEqualTo("3000000");
        assertThat(RENDERED.variable("user-service", "DAO_CHAINS_11155111_LEAD_SECONDS"))
                .isEqualTo("900");
        assertThat(container.toString()).doesNotContain("DAO_CHAINS_1_LEAD_SECONDS");
    }

    @Test
    void onlyUserServiceKnowsAndReachesNodes() {
        assertThat(RENDERED.one("NetworkPolicy", "dao-user-service").toString()).contains("8545");
        assertThat(RENDERED.one("NetworkPolicy", "dao-voting-service").toString())
                .doesNotContain("8545");
        assertThat(RENDERED.container("voting-service").toString()).doesNotContain("DAO_CHAINS");
    }
}
