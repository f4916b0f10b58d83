package com.rechain.dao.edge.origin;

import com.rechain.dao.edge.security.OriginFirewall;
import com.rechain.dao.edge.security.OriginSecrets;
import java.util.List;
import software.amazon.awscdk.Aws;
import software.amazon.awscdk.CfnCondition;
import software.amazon.awscdk.CfnOutput;
import software.amazon.awscdk.CfnParameter;
import software.amazon.awscdk.Fn;
import software.amazon.awscdk.Stack;
import software.amazon.awscdk.StackProps;
import software.amazon.awscdk.services.wafv2.CfnWebACLAssociation;
import software.constructs.Construct;

/**
 * The load balancer in front of the gateways, deployed in the region of the cluster. It accepts
 * only requests from our distribution.
 */
public final class OriginStack extends Stack {
    public OriginStack(Construct scope, String id, StackProps props) {
        super(scope, id, props);
        Network network = network();
        OriginSecrets secrets = secrets();
        BalancerSecurityGroup group = new BalancerSecurityGroup(this, network);
        GatewayTargets gateways = new GatewayTargets(this, network);
        LoadBalancer balancer = new LoadBalancer(this, network, group.id());
        CfnParameter certificate =
                parameter("CertificateArn", "String", "Certificate for the origin's name");
        balancer.forward(this, certificate.getValueAsString(), secrets, gateways.arn());
        CfnWebACLAssociation.Builder.create(this, "FirewallOnLoadBalancer")
                .resourceArn(balancer.arn())
                .webAclArn(new OriginFirewall(this, secrets).arn())
                .build();
        output("LoadBalancerDomainName", balancer.domainName());
        output("TargetGroupArn", gateways.arn());
        output("SecurityGroupId", group.id());
    }

    private Network network() {
        CfnParameter vpc = parameter("VpcId", "AWS::EC2::VPC::Id", "The cluster's network");
        CfnParameter range =
                parameter("VpcCidr", "String", "Address range of the network, such as 10.0.0.0/16");
        CfnParameter subnets =
                parameter(
                        "PublicSubnetIds",
                        "List<AWS::EC2::Subnet::Id>",
                        "Public subnets in two or more zones");
        CfnParameter cloudFront =
                parameter(
                        "CloudFrontPrefixListId",
                        "String",
                        "Id, in this region, of com.amazonaws.global.cloudfront.origin-facing");
        cloudFront.setAllowedPattern("pl-[0-9a-f]+");
        return new Network(
                vpc.getValueAsString(),
                range.getValueAsString(),
                subnets.getValueAsList(),
                cloudFront.getValueAsString());
    }

    /** Two secrets can be valid at once, because CloudFront needs minutes to apply a new one. */
    private OriginSecrets secrets() {
        CfnParameter current = parameter("OriginSecret", "String", "Secret that CloudFront sends");
        current.setNoEcho(true);
        current.setAllowedPattern(OriginSecrets.FORM);
        CfnParameter other =
                parameter(
                        "OtherOriginSecret",
                        "String",
                        "Second valid secret, only for the time of a change");
        other.setNoEcho(true);
        other.setAllowedPattern(OriginSecrets.FORM + "|");
        other.setDefaultValue("");
        CfnCondition hasSecond =
                CfnCondition.Builder.create(this, "TwoSecretsAreGood")
                        .expression(
                                Fn.conditionNot(Fn.conditionEquals(other.getValueAsString(), "")))
                        .build();
        String second =
                Fn.conditionIf(
                                hasSecond.getLogicalId(),
                                other.getValueAsString(),
                                current.getValueAsString())
                        .toString();
        String secondOrNone =
                Fn.conditionIf(hasSecond.getLogicalId(), other.getValueAsString(), Aws.NO_VALUE)
                        .toString();
        return new OriginSecrets(
                current.getValueAsString(),
                second,
                List.of(current.getValueAsString(), secondOrNone));
    }

    private CfnParameter parameter(String name, String type, String description) {
        return CfnParameter.Builder.create(this, name).type(type).description(description).build();
    }

    private void output(String name, String value) {
        CfnOutput.Builder.create(this, name).value(value).build();
    }
}
