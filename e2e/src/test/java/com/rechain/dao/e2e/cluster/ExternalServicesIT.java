package com.rechain.dao.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.e2e.support.Waiting;
import com.rechain.dao.services.Schema;
import com.rechain.dao.test.folder.DaoRoot;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Installs the chart without databases, Redis and Kafka of its own. It uses those of the shared
 * {@link Release} by their addresses and Secrets, as it would use managed services.
 */
@Isolated("has the platform to itself")
class ExternalServicesIT {
    private static final Path RESOURCES = DaoRoot.path().resolve("e2e/src/test/resources/cluster");

    private final Release owner = Release.get();
    private final String namespace =
            Release.createNamespace("dao-external-" + ProcessHandle.current().pid());

    /** Otherwise it would continue to close votes in the shared database. */
    @AfterEach
    void uninstall() {
        Release.deleteNamespace(namespace);
    }

    @Test
    void aReleaseOnExternalServicesMigratesAndDecidesAVote() throws IOException {
        allowConnections();
        createSecrets();
        Cluster.kubectl(
                "apply", "-n", namespace, "-f", RESOURCES.resolve("files-claim.yaml").toString());

        Cluster.helm(
                "install",
                Release.NAME,
                Release.CHART,
                "-n",
                namespace,
                "-f",
                filledIn("external-values.yaml", owner.namespace()).toString(),
                "--set",
                "global.image.tag=" + Release.VERSION,
                "--wait",
                "--timeout",
                "8m");

        ApiClient anyone = ApiClient.of(gateway());
        Waiting.until(() -> anyone.get("/health"), health -> health.status() == 200);
        Vote vote = Community.of(2).openVote(Community.SHORT);
        for (SignedIn member : vote.community().members()) {
            Reply receipt =
                    anyone.as(member.accessToken())
                            .put(vote.path() + "/ballot", Map.of("choice", Vote.FOR));
            assertThat(receipt.status()).isEqualTo(201);
        }
        Reply result = Waiting.until(() -> anyone.get(vote.path() + "/result"), Reply::succeeded);
        assertThat(result.text("outcome")).isEqualTo("SUCCEEDED");
    }

    private void allowConnections() throws IOException {
        owner.kubectl("apply", "-f", filledIn("let-in.yaml", namespace).toString());
        // Kafka tells its clients a host name that exists only in its own namespace.
        Cluster.kubectl(
                "create",
                "service",
                "externalname",
                "dao-kafka",
                "-n",
                namespace,
                "--external-name=dao-kafka." + owner.namespace() + ".svc.cluster.local");
    }

    private void createSecrets() {
        JsonNode trial = Cluster.get("secret", "dao-trial", "-n", owner.namespace()).path("data");
        for (Schema each : Schema.values()) {
            String schema = each.schemaName();
            for (String role : List.of("app", "read", "owner")) {
                secret(
                        schema + "-" + role,
                        "username=" + schema + "_" + role,
                        "password=" + plain(trial, schema + "-" + role));
            }
        }
        secret(
                "shared",
                "internal=" + plain(trial, "internal"),
                "key-encryption=" + plain(trial, "key-encryption"),
                // Both releases write the same log, so they need the same keys.
                "public-log=" + plain(trial, "public-log"),
                "secret-ballots=" + plain(trial, "secret-ballots"));
    }

    private void secret(String name, String... entries) {
        List<String> words =
                new ArrayList<>(List.of("create", "secret", "generic", name, "-n", namespace));
        for (String entry : entries) {
            words.add("--from-literal=" + entry);
        }
        Cluster.kubectl(words.toArray(String[]::new));
    }

    private static String plain(JsonNode data, String key) {
        return new String(
                Base64.getDecoder().decode(data.path(key).asText()), StandardCharsets.UTF_8);
    }

    private URI gateway() {
        int port =
                Cluster.get("service", "dao-gateway", "-n", namespace)
                        .at("/spec/ports/0/nodePort")
                        .asInt();
        return URI.create("http://" + Cluster.address(Release.databaseNode()) + ":" + port);
    }

    private static Path filledIn(String resource, String namespace) throws IOException {
        String text = Files.readString(RESOURCES.resolve(resource)).replace("NAMESPACE", namespace);
        return Files.writeString(Files.createTempFile("cluster", ".yaml"), text);
    }
}
