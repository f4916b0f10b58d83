package com.rechain.dao.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.services.ServiceName;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The network policies refuse all connections that the platform does not need. */
@Isolated("has the platform to itself")
class NetworkPolicyIT {
    private final Release release = Release.get();

    @ParameterizedTest
    @CsvSource({
        "gateway, 9000", "user-service, 8080", "user-service, 9000", "proposal-service, 8080",
        "voting-service, 8080", "voting-service, 9000", "mysql-primary, 3306",
                "mysql-replica, 3306",
        "notification-service, 8080", "media-service, 8080", "redis, 6379", "kafka, 9092"
    })
    void anUnrelatedPodIsRefused(String component, int port) {
        assertThat(reaches("unrelated", component, port)).isFalse();
    }

    @Test
    void anUnrelatedPodReachesTheGateway() {
        assertThat(reaches("unrelated", "gateway", 8080)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "gateway, mysql-primary, 3306",
        "gateway, kafka, 9092",
        "user-service, gateway, 8080",
        "proposal-service, voting-service, 8080",
        "media-service, voting-service, 8080",
        "proposal-service, media-service, 8080",
        "redis, mysql-primary, 3306"
    })
    void aServiceReachesOnlyWhatItNeeds(String from, String component, int port) {
        assertThat(release.reaches(podOf(from), podAddress(component), port)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "gateway, voting-service, 8080",
        "gateway, user-service, 9000",
        "voting-service, user-service, 8080",
        "voting-service, proposal-service, 8080",
        "notification-service, user-service, 8080",
        "notification-service, proposal-service, 8080",
        "notification-service, voting-service, 8080",
        "user-service, voting-service, 8080",
        "user-service, notification-service, 8080",
        "user-service, media-service, 8080",
        "media-service, user-service, 8080",
        "media-service, proposal-service, 8080",
        "media-service, mysql-primary, 3306",
        "proposal-service, mysql-primary, 3306",
        "user-service, mysql-replica, 3306",
        "voting-service, redis, 6379",
        "proposal-service, kafka, 9092"
    })
    void aServiceReachesWhatItNeeds(String from, String component, int port) {
        assertThat(release.reaches(podOf(from), podAddress(component), port)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"user-service, true", "voting-service, false", "gateway, false"})
    void onlyUserServiceReachesTheChain(String from, boolean allowed) {
        ClusterChain chain = release.chain();

        assertThat(release.reaches(podOf(from), chain.host(), chain.port())).isEqualTo(allowed);
    }

    private boolean reaches(String pod, String component, int port) {
        startUnrelatedPod(pod);
        return release.reaches(pod, podAddress(component), port);
    }

    /** Starts a pod in the same namespace that is not part of the release. */
    private void startUnrelatedPod(String name) {
        if (release.kubectl("get", "pod", name, "--ignore-not-found").isEmpty()) {
            release.kubectl(
                    "run",
                    name,
                    "--image=rechain-dao/gateway:" + Release.VERSION,
                    "--overrides=" + UNRELATED_POD.formatted(name, Release.VERSION));
            release.kubectl("wait", "--for=condition=Ready", "pod/" + name, "--timeout=2m");
        }
    }

    private String podOf(String component) {
        return pods(component).getFirst();
    }

    private String podAddress(String component) {
        return release.kubectl("get", "pod", podOf(component), "-o", "jsonpath={.status.podIP}");
    }

    private List<String> pods(String component) {
        return release.kubectl(
                        "get",
                        "pods",
                        "-l",
                        selector(component),
                        "--field-selector=status.phase=Running",
                        "-o",
                        "jsonpath={range .items[*]}{.metadata.name}{\"\\n\"}{end}")
                .lines()
                .toList();
    }

    /** Services have their own name as a label; databases, Redis and Kafka have a component. */
    private static String selector(String component) {
        return ServiceName.texts().contains(component)
                ? "app.kubernetes.io/name=" + component
                : "app.kubernetes.io/component=" + component;
    }

    private static final String UNRELATED_POD =
            """
            {"spec":{"automountServiceAccountToken":false,"securityContext":{"runAsNonRoot":true,"runAsUser":10001,
            "seccompProfile":{"type":"RuntimeDefault"}},"containers":[{"name":"%s","image":"rechain-dao/gateway:%s",
            "command":["sleep","3600"],"securityContext":{"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]}}}]}}
            """;
}
