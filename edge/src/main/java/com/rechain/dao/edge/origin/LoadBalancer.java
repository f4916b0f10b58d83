package com.rechain.dao.edge.origin;

import com.rechain.dao.edge.security.OriginSecrets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import software.amazon.awscdk.services.elasticloadbalancingv2.CfnListener;
import software.amazon.awscdk.services.elasticloadbalancingv2.CfnListenerRule;
import software.amazon.awscdk.services.elasticloadbalancingv2.CfnLoadBalancer;
import software.constructs.Construct;

/**
 * Accepts TLS connections from CloudFront. Requests with the secret are forwarded to a gateway, all
 * others get 403.
 */
final class LoadBalancer {
    private static final Map<String, String> ATTRIBUTES =
            Map.of(
                    "deletion_protection.enabled", "true",
                    // Longer than the idle timeout of CloudFront, shorter than that of the gateway.
                    "idle_timeout.timeout_seconds", "60",
                    "routing.http.desync_mitigation_mode", "strictest",
                    "routing.http.drop_invalid_header_fields.enabled", "true",
                    // CloudFront has already added the viewer's IP address. If CloudFront's own
                    // were appended, the gateway would have to know all of them.
                    "routing.http.xff_header_processing.mode", "preserve",
                    "routing.http2.enabled", "true",
                    "waf.fail_open.enabled", "false");

    private final CfnLoadBalancer balancer;

    LoadBalancer(Construct scope, Network network, String securityGroup) {
        ConnectionLog log = new ConnectionLog(scope);
        balancer =
                CfnLoadBalancer.Builder.create(scope, "LoadBalancer")
                        .type("application")
                        .scheme("internet-facing")
                        .subnets(network.publicSubnetIds())
                        .securityGroups(List.of(securityGroup))
                        .loadBalancerAttributes(attributes(log))
                        .build();
        balancer.getNode().addDependency(log.bucketPolicy());
    }

    String arn() {
        return balancer.getAttrLoadBalancerArn();
    }

    String domainName() {
        return balancer.getAttrDnsName();
    }

    /** Forwards requests with one of {@code secrets} to {@code targets}. */
    void forward(Construct scope, String certificate, OriginSecrets secrets, String targets) {
        CfnListener listener = listener(scope, certificate);
        Map<String, Object> hasSecret =
                Map.of(
                        "field",
                        "http-header",
                        "httpHeaderConfig",
                        Map.of(
                                "httpHeaderName",
                                OriginSecrets.HEADER,
                                "values",
                                secrets.distinct()));
        CfnListenerRule.Builder.create(scope, "FromOurDistribution")
                .listenerArn(listener.getAttrListenerArn())
                .priority(1)
                .conditions(List.of(hasSecret))
                .actions(List.of(Map.of("type", "forward", "targetGroupArn", targets)))
                .build();
    }

    private CfnListener listener(Construct scope, String certificate) {
        Map<String, Object> forbidden =
                Map.of(
                        "type",
                        "fixed-response",
                        "fixedResponseConfig",
                        Map.of("statusCode", "403"));
        return CfnListener.Builder.create(scope, "Listener")
                .loadBalancerArn(arn())
                .port(443)
                .protocol("HTTPS")
                .sslPolicy("ELBSecurityPolicy-TLS13-1-2-2021-06")
                .certificates(List.of(Map.of("certificateArn", certificate)))
                .defaultActions(List.of(forbidden))
                .build();
    }

    private static List<Map<String, String>> attributes(ConnectionLog log) {
        Map<String, String> all = new TreeMap<>(ATTRIBUTES);
        all.putAll(log.attributes());
        return all.entrySet().stream()
                .map(one -> Map.of("key", one.getKey(), "value", one.getValue()))
                .toList();
    }
}
