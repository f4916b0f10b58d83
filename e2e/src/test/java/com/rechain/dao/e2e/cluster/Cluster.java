package com.rechain.dao.e2e.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.e2e.support.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Runs {@code kubectl} and {@code helm} on the cluster of {@code KUBECONFIG}. These environment
 * variables describe the cluster:
 *
 * <ul>
 *   <li>{@code DAO_CLUSTER_PUSH}: a command that brings local images to the cluster
 *   <li>{@code DAO_CLUSTER_KILL_NODE}, {@code DAO_CLUSTER_REVIVE_NODE}: commands that stop and
 *       restart the node whose name is their argument
 *   <li>{@code DAO_CLUSTER_PROMETHEUS}: address of Prometheus as namespace/service:port; by default
 *       {@code monitoring/prometheus:9090}
 *   <li>{@code DAO_CLUSTER_LOAD}: the share of the usual load that the tests send, in percent
 * </ul>
 */
final class Cluster {
    private static final Command KUBECTL = Command.of("kubectl");
    private static final Command HELM = Command.of("helm");
    private static final ObjectMapper JSON = new ObjectMapper();

    private Cluster() {}

    static String kubectl(String... words) {
        return KUBECTL.run(words);
    }

    static String helm(String... words) {
        return HELM.run(words);
    }

    /** The output of {@code kubectl get … -o json}. */
    static JsonNode get(String... words) {
        List<String> all = new ArrayList<>(List.of("get", "-o", "json"));
        all.addAll(List.of(words));
        return json(KUBECTL.run(all.toArray(String[]::new)));
    }

    /** The response of the API server to a GET request. */
    static JsonNode raw(String path) {
        return json(KUBECTL.run("get", "--raw", path));
    }

    static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("This is not JSON: " + text, e);
        }
    }

    /** The names of the nodes that accept pods, sorted. */
    static List<String> nodes() {
        return stream(get("nodes").path("items"))
                .filter(node -> !node.at("/spec/unschedulable").asBoolean())
                .map(node -> node.at("/metadata/name").asText())
                .sorted()
                .toList();
    }

    /** The address at which this machine reaches a node. */
    static String address(String node) {
        return stream(get("node", node).at("/status/addresses"))
                .filter(address -> address.path("type").asText().equals("InternalIP"))
                .map(address -> address.path("address").asText())
                .findFirst()
                .orElseThrow();
    }

    /** A rate or a number of requests, scaled by {@code DAO_CLUSTER_LOAD}. */
    static int load(int usual) {
        return usual
                * Integer.parseInt(System.getenv().getOrDefault("DAO_CLUSTER_LOAD", "100"))
                / 100;
    }

    /** The command in an environment variable; empty if the variable is not set. */
    static Optional<Command> configuredCommand(String variable) {
        return Optional.ofNullable(System.getenv(variable))
                .filter(text -> !text.isBlank())
                .map(text -> Command.of("sh", "-c", text + " \"$@\"", variable));
    }

    static Stream<JsonNode> stream(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }
}
