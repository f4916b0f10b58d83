package com.rechain.dao.e2e.compose;

import com.rechain.dao.e2e.support.Command;
import com.rechain.dao.e2e.support.LoadBalancer;
import com.rechain.dao.e2e.support.Waiting;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs {@code compose.yaml} once for all tests, under its own project name and with an nginx in
 * front of its two gateways. Removes the containers and volumes when the JVM ends.
 */
public final class ComposeStack {
    private static final class Running {
        private static final ComposeStack STACK = start();
    }

    private static final Command DOCKER = Command.of("docker");

    /**
     * With {@code AOTMode=on}, a JVM that cannot use the AOT cache of its image fails to start. The
     * fast compiler alone saves CPU time, because eight JVMs share a small machine. The deadlines
     * are longer than the defaults: a starting JVM takes all processors, and a ballot that is late
     * for that reason must not fail the test.
     */
    private static final String JAVA_OPTIONS =
            "-XX:AOTMode=on -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m"
                    + " -Ddao.ballots.deadline=20s -Ddao.closing.grace=25s"
                    + " -Ddao.gateway.deadline.attempt=PT25S -Ddao.gateway.deadline.answer=PT30S";

    /** What differs from the defaults of the file, besides ports and the number of instances. */
    public static final Map<String, String> SETTINGS =
            Map.of(
                    "DAO_PROPOSAL_MIN_VOTING_PERIOD", "PT1S",
                    "DAO_WARM_UP_TIME", "2s",
                    "DAO_JAVA_OPTS", JAVA_OPTIONS);

    private final Command compose;
    private final URI url;

    private ComposeStack(Command compose, URI url) {
        this.compose = compose;
        this.url = url;
    }

    public static ComposeStack get() {
        return Running.STACK;
    }

    /** The address of the load balancer in front of the gateways. */
    public URI url() {
        return url;
    }

    /** The names of a service's containers. */
    public List<String> containers(String service) {
        return compose.run("ps", "--format", "{{.Name}}", service).lines().sorted().toList();
    }

    /** The lines that all containers have logged, each after the name of its container. */
    List<String> log() {
        return compose.run("logs", "--no-color").lines().toList();
    }

    /** Runs a service's image once with another public URL. Throws if it fails. */
    void runWithPublicUrl(String service, String publicUrl) {
        compose.with("DAO_PUBLIC_URL", publicUrl).run("run", "--rm", "--no-deps", "-T", service);
    }

    /** Runs a command in the container of a service and returns its output. */
    public String inside(String service, String... words) {
        List<String> all = new ArrayList<>(List.of("exec", "-T", service));
        all.addAll(List.of(words));
        return compose.run(all.toArray(String[]::new));
    }

    /** Makes a backup in {@code folder} and returns what the program says. */
    String backUp(Path folder) {
        return compose.with("DAO_BACKUP_FOLDER", folder.toString())
                .run("run", "--rm", "-T", "backup");
    }

    /**
     * Stops a container as an orchestrator would, starts it again, and returns once it is ready.
     */
    void restart(String container) {
        DOCKER.run("restart", "-t", "40", container);
        awaitHealthy(container);
    }

    /** Like {@link #restart}, but returns as soon as the process is live. */
    void restartUnready(String container) {
        DOCKER.run("restart", "-t", "40", container);
        Waiting.until(() -> probe(container, "/q/health/live"), live -> live);
    }

    void awaitHealthy(String container) {
        Waiting.until(
                () -> DOCKER.run("inspect", "-f", "{{.State.Health.Status}}", container),
                "healthy"::equals);
    }

    /** Whether the container answers 200 for a path of its management port. */
    boolean probe(String container, String path) {
        String script = "/app/bin/probe 127.0.0.1 9000 " + path + " && echo yes || echo no";
        return DOCKER.run("exec", container, "bash", "-c", script).equals("yes");
    }

    /** The metrics of a container, in the text format of Prometheus. */
    String metrics(String container) {
        String script =
                "exec 3<>/dev/tcp/127.0.0.1/9000; printf 'GET /q/metrics HTTP/1.0\\r\\n\\r\\n' >&3; cat <&3";
        return DOCKER.run("exec", container, "bash", "-c", script);
    }

    void stop(String service) {
        compose.run("stop", "-t", "10", service);
    }

    void start(String service) {
        compose.run("start", service);
    }

    private static ComposeStack start() {
        int port = twoFreePorts();
        Command compose = command(port);
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> compose.run("down", "-v", "-t", "1")));
        compose.run("up", "-d", "--wait", "--quiet-pull");
        List<URI> gateways =
                List.of(
                        URI.create("http://127.0.0.1:" + port),
                        URI.create("http://127.0.0.1:" + (port + 1)));
        return new ComposeStack(compose, LoadBalancer.over(gateways));
    }

    private static Command command(int port) {
        String file = System.getProperty("dao.compose.file", "compose.yaml");
        Command compose =
                Command.of("docker", "compose", "-p", "dao-e2e-" + ProcessHandle.current().pid())
                        .with("COMPOSE_FILE", file)
                        // Two instances, so that one can restart while the other serves.
                        .with("DAO_INSTANCES", "2")
                        .with("DAO_PORTS", port + "-" + (port + 1));
        for (Map.Entry<String, String> setting : SETTINGS.entrySet()) {
            compose = compose.with(setting.getKey(), setting.getValue());
        }
        return compose;
    }

    private static int twoFreePorts() {
        while (true) {
            try (ServerSocket first = new ServerSocket(0);
                    ServerSocket second = new ServerSocket(first.getLocalPort() + 1)) {
                return second.getLocalPort() - 1;
            } catch (IOException _) {
                // The next port is in use, so try another pair.
            }
        }
    }
}
