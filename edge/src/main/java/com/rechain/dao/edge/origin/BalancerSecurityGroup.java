package com.rechain.dao.edge.origin;

import java.util.List;
import software.amazon.awscdk.services.ec2.CfnSecurityGroup;
import software.amazon.awscdk.services.ec2.CfnSecurityGroup.EgressProperty;
import software.amazon.awscdk.services.ec2.CfnSecurityGroup.IngressProperty;
import software.constructs.Construct;

/**
 * Allows connections from CloudFront to the load balancer, and from there to the gateways. In the
 * template it is called {@code Door}; another id would replace the deployed group.
 */
final class BalancerSecurityGroup {
    private final CfnSecurityGroup group;

    BalancerSecurityGroup(Construct scope, Network network) {
        group =
                CfnSecurityGroup.Builder.create(scope, "Door")
                        .groupDescription("In from CloudFront, out to the gateways")
                        .vpcId(network.vpcId())
                        .securityGroupIngress(List.of(fromCloudFront(network)))
                        .securityGroupEgress(
                                List.of(
                                        toGateways(network, GatewayTargets.PORT, "requests"),
                                        toGateways(
                                                network,
                                                GatewayTargets.MANAGEMENT_PORT,
                                                "readiness")))
                        .build();
    }

    String id() {
        return group.getAttrGroupId();
    }

    private static IngressProperty fromCloudFront(Network network) {
        return IngressProperty.builder()
                .description("CloudFront")
                .ipProtocol("tcp")
                .fromPort(443)
                .toPort(443)
                .sourcePrefixListId(network.cloudFrontPrefixListId())
                .build();
    }

    private static EgressProperty toGateways(Network network, int port, String why) {
        return EgressProperty.builder()
                .description(why)
                .ipProtocol("tcp")
                .fromPort(port)
                .toPort(port)
                .cidrIp(network.cidrBlock())
                .build();
    }
}
