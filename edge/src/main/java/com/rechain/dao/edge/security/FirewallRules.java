package com.rechain.dao.edge.security;

import java.util.List;
import java.util.Map;
import software.amazon.awscdk.services.wafv2.CfnWebACL.AllowActionProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.AndStatementProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.BlockActionProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.ByteMatchStatementProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.CustomResponseProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.FieldToMatchProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.ManagedRuleGroupStatementProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.NotStatementProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.OverrideActionProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.RateBasedStatementProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.RegexMatchStatementProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.RuleActionProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.RuleProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.StatementProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.TextTransformationProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.VisibilityConfigProperty;

/** Creates firewall rules; each has a metric with its own name. */
final class FirewallRules {
    static final RuleActionProperty ALLOW =
            RuleActionProperty.builder().allow(AllowActionProperty.builder().build()).build();

    private static final List<TextTransformationProperty> UNCHANGED =
            List.of(TextTransformationProperty.builder().priority(0).type("NONE").build());

    private static final List<TextTransformationProperty> NORMALIZED =
            List.of(
                    TextTransformationProperty.builder().priority(0).type("URL_DECODE").build(),
                    TextTransformationProperty.builder()
                            .priority(1)
                            .type("NORMALIZE_PATH")
                            .build());

    private FirewallRules() {}

    /** A rule group that AWS maintains. */
    static RuleProperty managed(int priority, String group) {
        return managed(priority, group, OverrideActionProperty.builder().none(Map.of()).build());
    }

    /** A rule group that AWS maintains, whose matches are only counted, not blocked. */
    static RuleProperty onlyCounted(int priority, String group) {
        return managed(priority, group, OverrideActionProperty.builder().count(Map.of()).build());
    }

    private static RuleProperty managed(
            int priority, String group, OverrideActionProperty override) {
        ManagedRuleGroupStatementProperty managed =
                ManagedRuleGroupStatementProperty.builder().vendorName("AWS").name(group).build();
        return rule(
                        priority,
                        group,
                        StatementProperty.builder().managedRuleGroupStatement(managed).build())
                .overrideAction(override)
                .build();
    }

    /** Blocks an IP address that sends more than {@code limit} matching requests a minute. */
    static RuleProperty rateLimitPerMinute(
            int priority, String name, int limit, StatementProperty requests) {
        RateBasedStatementProperty rate =
                RateBasedStatementProperty.builder()
                        .aggregateKeyType("IP")
                        .limit(limit)
                        .evaluationWindowSec(60)
                        .scopeDownStatement(requests)
                        .build();
        RuleActionProperty tooMany =
                RuleActionProperty.builder()
                        .block(
                                BlockActionProperty.builder()
                                        .customResponse(
                                                CustomResponseProperty.builder()
                                                        .responseCode(429)
                                                        .build())
                                        .build())
                        .build();
        return rule(priority, name, StatementProperty.builder().rateBasedStatement(rate).build())
                .action(tooMany)
                .build();
    }

    static RuleProperty.Builder rule(int priority, String name, StatementProperty statement) {
        return RuleProperty.builder()
                .priority(priority)
                .name(name)
                .statement(statement)
                .visibilityConfig(metricsNamed(name));
    }

    /** Compares {@code field} with {@code text}, with a WAF constraint such as EXACTLY. */
    static StatementProperty matches(
            FieldToMatchProperty field, String positionalConstraint, String text) {
        return StatementProperty.builder()
                .byteMatchStatement(
                        ByteMatchStatementProperty.builder()
                                .fieldToMatch(field)
                                .positionalConstraint(positionalConstraint)
                                .searchString(text)
                                .textTransformations(UNCHANGED)
                                .build())
                .build();
    }

    /** Compares {@code field} with a regular expression. */
    static StatementProperty matches(FieldToMatchProperty field, String pattern) {
        return matches(field, pattern, UNCHANGED);
    }

    /** Compares a path with a regular expression, after decoding and normalizing it. */
    static StatementProperty matchesNormalized(FieldToMatchProperty path, String pattern) {
        return matches(path, pattern, NORMALIZED);
    }

    private static StatementProperty matches(
            FieldToMatchProperty field, String pattern, List<TextTransformationProperty> changes) {
        return StatementProperty.builder()
                .regexMatchStatement(
                        RegexMatchStatementProperty.builder()
                                .fieldToMatch(field)
                                .regexString(pattern)
                                .textTransformations(changes)
                                .build())
                .build();
    }

    static StatementProperty both(StatementProperty one, StatementProperty other) {
        return StatementProperty.builder()
                .andStatement(
                        AndStatementProperty.builder().statements(List.of(one, other)).build())
                .build();
    }

    static StatementProperty not(StatementProperty statement) {
        return StatementProperty.builder()
                .notStatement(NotStatementProperty.builder().statement(statement).build())
                .build();
    }

    static VisibilityConfigProperty metricsNamed(String name) {
        return VisibilityConfigProperty.builder()
                .metricName(name)
                .cloudWatchMetricsEnabled(true)
                .sampledRequestsEnabled(true)
                .build();
    }
}
