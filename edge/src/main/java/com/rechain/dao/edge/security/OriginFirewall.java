package com.rechain.dao.edge.security;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import software.amazon.awscdk.services.wafv2.CfnWebACL;
import software.amazon.awscdk.services.wafv2.CfnWebACL.BlockActionProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.DefaultActionProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.FieldToMatchProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.OrStatementProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.StatementProperty;
import software.constructs.Construct;

/**
 * Allows only requests with the secret of our distribution. The address list of CloudFront is not
 * enough, because it covers the distributions of all customers. The listener checks the secret too,
 * but this rule also protects listener rules that are added later.
 */
public final class OriginFirewall {
    private final CfnWebACL firewall;

    public OriginFirewall(Construct scope, OriginSecrets secrets) {
        StatementProperty hasSecret =
                StatementProperty.builder()
                        .orStatement(
                                OrStatementProperty.builder()
                                        .statements(
                                                List.of(
                                                        headerIs(secrets.first()),
                                                        headerIs(secrets.second())))
                                        .build())
                        .build();
        firewall =
                CfnWebACL.Builder.create(scope, "OriginFirewall")
                        .scope("REGIONAL")
                        .defaultAction(
                                DefaultActionProperty.builder()
                                        .block(BlockActionProperty.builder().build())
                                        .build())
                        .visibilityConfig(FirewallRules.metricsNamed("OriginFirewall"))
                        .rules(
                                List.of(
                                        FirewallRules.rule(0, "FromOurDistribution", hasSecret)
                                                .action(FirewallRules.ALLOW)
                                                .build()))
                        .build();
    }

    public String arn() {
        return firewall.getAttrArn();
    }

    private static StatementProperty headerIs(String secret) {
        FieldToMatchProperty header =
                FieldToMatchProperty.builder()
                        .singleHeader(Map.of("Name", OriginSecrets.HEADER.toLowerCase(Locale.ROOT)))
                        .build();
        return FirewallRules.matches(header, "EXACTLY", secret);
    }
}
