package com.rechain.dao.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** The node that tests drain or kill. After a drain it is empty, and its loss proves nothing. */
final class ExpendableNode {
    private static final List<String> SERVICES =
            List.of("user-service", "proposal-service", "voting-service", "gateway");

    private ExpendableNode() {}

    /** Returns the node's name once it runs a pod of each service that a vote needs. */
    static String occupiedBy(Release release) {
        String node = Cluster.nodes().getLast();
        moveDnsOff(node);
        for (String service : SERVICES) {
            if (pods(release, service, "spec.nodeName=" + node).isEmpty()) {
                // The chart spreads pods, so the replacement goes to the empty node.
                String other = pods(release, service, "spec.nodeName!=" + node).getFirst();
                release.kubectl("delete", "pod", other);
            }
        }
        release.awaitSettled();
        for (String service : SERVICES) {
            assertThat(pods(release, service, "spec.nodeName=" + node))
                    .as("the pods of %s on %s", service, node)
                    .isNotEmpty();
        }
        return node;
    }

    /** A small cluster has one DNS server, and no chart can survive its loss. */
    private static void moveDnsOff(String node) {
        Cluster.kubectl("cordon", node);
        try {
            Cluster.kubectl(
                    "delete",
                    "pod",
                    "--namespace=kube-system",
                    "--selector=k8s-app=kube-dns",
                    "--field-selector=spec.nodeName=" + node);
            Cluster.kubectl("rollout", "status", "--namespace=kube-system", "deployment/coredns");
        } finally {
            Cluster.kubectl("uncordon", node);
        }
    }

    private static List<String> pods(Release release, String service, String field) {
        return release.pods(service, "--field-selector=" + field);
    }
}
