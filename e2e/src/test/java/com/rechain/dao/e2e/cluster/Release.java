package com.rechain.dao.e2e.cluster;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.e2e.support.Command;
import com.rechain.dao.e2e.support.LoadBalancer;
import com.rechain.dao.e2e.support.Waiting;
import com.rechain.dao.services.ServiceName;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Installs the Helm chart once for all tests, with {@code cluster/values.yaml}, and deletes its
 * namespace when the JVM ends. Databases, Redis, Kafka and media-service run on the first node, so
 * that a test can stop the other one. In a run of all tests, it begins as the previous release: the
 * first test upgrades it, and the last one rolls it back.
 */
public final class Release {
    /** The tag of the images under test. */
    static final String VERSION = System.getenv().getOrDefault("DAO_VERSION", "dev");

    /**
     * The commit of the previous release. {@code ./dao test --cluster} builds its images with this
     * tag, and extracts its chart.
     */
    static final String PREVIOUS = System.getProperty("dao.cluster.previous");

    static final String NAME = "dao";
    static final String CHART = "helm/rechain-dao";

    private static final String PREVIOUS_CHART = "target/previous-release/" + CHART;

    private static volatile String firstVersion = VERSION;

    private static final class Installed {
        private static final Release RELEASE = install();
    }

    private static final class Balanced {
        private static final URI URL = balance(gateways(get().namespace()));
    }

    private final String namespace;
    private final ClusterChain chain;

    private Release(String namespace, ClusterChain chain) {
        this.namespace = namespace;
        this.chain = chain;
    }

    public static Release get() {
        return Installed.RELEASE;
    }

    /** Like {@link #get}, but installs the previous release if nothing is installed yet. */
    static Release beginningWithPrevious() {
        firstVersion = PREVIOUS;
        return get();
    }

    ClusterChain chain() {
        return chain;
    }

    String namespace() {
        return namespace;
    }

    /** The address of a load balancer over the gateway's port on all nodes. */
    public URI url() {
        return Balanced.URL;
    }

    private static URI balance(List<URI> gateways) {
        URI url = LoadBalancer.over(gateways);
        Waiting.until(() -> ApiClient.of(url).get("/health"), health -> health.status() == 200);
        return url;
    }

    private static List<URI> gateways(String namespace) {
        int port =
                Cluster.get("service", NAME + "-gateway", "-n", namespace)
                        .at("/spec/ports/0/nodePort")
                        .asInt();
        return Cluster.nodes().stream()
                .map(node -> URI.create("http://" + Cluster.address(node) + ":" + port))
                .toList();
    }

    /** The node of the databases, Redis and Kafka. No test stops it. */
    static String databaseNode() {
        return Cluster.nodes().getFirst();
    }

    String kubectl(String... words) {
        List<String> all = new ArrayList<>(List.of("-n", namespace));
        all.addAll(List.of(words));
        return Cluster.kubectl(all.toArray(String[]::new));
    }

    /** Installs or upgrades the release, and waits until all pods are ready. */
    void deploy(String version, String... more) {
        List<String> words =
                new ArrayList<>(
                        List.of(
                                "upgrade",
                                "--install",
                                NAME,
                                version.equals(PREVIOUS) ? PREVIOUS_CHART : CHART,
                                "-n",
                                namespace,
                                "-f",
                                "e2e/src/test/resources/cluster/values.yaml",
                                "--set",
                                "global.image.tag=" + version,
                                "--set-json",
                                "global.networkPolicy.chains=" + chain.networkPolicy(),
                                // The last test rolls back to the first revision.
                                "--history-max=0",
                                "--wait",
                                "--timeout",
                                "8m"));
        for (String server : List.of("mysql", "redis", "kafka")) {
            words.add("--set");
            words.add(
                    "trial." + server + ".nodeSelector.kubernetes\\.io/hostname=" + databaseNode());
        }
        // Its volume is on one node.
        words.add("--set");
        words.add("media-service.nodeSelector.kubernetes\\.io/hostname=" + databaseNode());
        words.addAll(List.of(more));
        Cluster.helm(words.toArray(String[]::new));
    }

    /** Whether a pod can open a connection. An attempt against a network policy times out. */
    boolean reaches(String pod, String address, int port) {
        String attempt = "(timeout 3 bash -c '</dev/tcp/%s/%d') 2>/dev/null && echo yes || echo no";
        return kubectl("exec", pod, "--", "bash", "-c", attempt.formatted(address, port))
                .endsWith("yes");
    }

    /** The number of ready pods of a service. */
    int ready(String service) {
        return Cluster.get("deployment", NAME + "-" + service, "-n", namespace)
                .at("/status/readyReplicas")
                .asInt();
    }

    /** The pods of a service that are not being stopped, with further options of kubectl. */
    List<String> pods(String service, String... options) {
        String label = "app.kubernetes.io/name=" + service;
        List<String> words = new ArrayList<>(List.of("pods", "-n", namespace, "-l", label));
        words.addAll(List.of(options));
        return Cluster.get(words.toArray(String[]::new))
                .path("items")
                .valueStream()
                .map(pod -> pod.path("metadata"))
                .filter(pod -> !pod.has("deletionTimestamp"))
                .map(pod -> pod.path("name").asText())
                .toList();
    }

    /** The image tags of the services' pods that are not being stopped. */
    Set<String> imageTags() {
        return Cluster.get("pods", "-n", namespace, "-l", "app.kubernetes.io/component=service")
                .path("items")
                .valueStream()
                .filter(pod -> !pod.path("metadata").has("deletionTimestamp"))
                .map(pod -> pod.at("/spec/containers/0/image").asText().replaceFirst(".*:", ""))
                .collect(Collectors.toSet());
    }

    /** Waits until the rollout of every service is complete. */
    void awaitSettled() {
        deployments().forEach(this::awaitRollout);
    }

    /**
     * Applies a change of the release, and waits for its pods. A cluster that is too small for the
     * usual load replaces one service at a time: six starting pods would starve those that serve.
     */
    void rollOut(Runnable change) {
        List<String> paused = new ArrayList<>(Cluster.load(100) < 100 ? deployments() : List.of());
        paused.forEach(deployment -> kubectl("rollout", "pause", deployment));
        try {
            change.run();
            while (!paused.isEmpty()) {
                kubectl("rollout", "resume", paused.getFirst());
                awaitRollout(paused.removeFirst());
            }
        } finally {
            paused.forEach(deployment -> kubectl("rollout", "resume", deployment));
        }
        awaitSettled();
    }

    private void awaitRollout(String deployment) {
        kubectl("rollout", "status", deployment, "--timeout=5m");
    }

    private static List<String> deployments() {
        return ServiceName.texts().stream().map(name -> "deployment/" + NAME + "-" + name).toList();
    }

    private static Release install() {
        push();
        String namespace = createNamespace("dao-e2e-" + ProcessHandle.current().pid());
        Release release = new Release(namespace, ClusterChain.start());
        release.kubectl(
                "create",
                "secret",
                "generic",
                "chain",
                "--from-literal=rpc-urls=" + release.chain.url());
        release.deploy(firstVersion);
        return release;
    }

    /**
     * Creates a namespace with the strictest Pod Security level, and deletes it when the JVM ends.
     */
    static String createNamespace(String name) {
        Cluster.kubectl("create", "namespace", name);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> deleteNamespace(name)));
        Cluster.kubectl(
                "label", "namespace", name, "pod-security.kubernetes.io/enforce=restricted");
        return name;
    }

    /** Deletes a namespace with everything in it, if it exists. */
    static void deleteNamespace(String namespace) {
        Cluster.kubectl("delete", "namespace", namespace, "--ignore-not-found", "--timeout=5m");
    }

    private static void push() {
        Cluster.configuredCommand("DAO_CLUSTER_PUSH").ifPresent(Release::push);
    }

    private static void push(Command push) {
        List<String> images =
                new ArrayList<>(
                        List.of(
                                "mysql:9.7",
                                "redis:8.2",
                                "apache/kafka:4.1.1",
                                "rechain-dao/backup:" + VERSION,
                                "rechain-dao/mail-catcher:" + VERSION));
        for (String service : ServiceName.texts()) {
            String image = "rechain-dao/" + service + ":";
            images.add(image + VERSION);
            images.add(image + PREVIOUS);
        }
        push.run(images.toArray(String[]::new));
    }
}
