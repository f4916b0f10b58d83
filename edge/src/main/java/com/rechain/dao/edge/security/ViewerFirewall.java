package com.rechain.dao.edge.security;

import java.util.List;
import java.util.Map;
import software.amazon.awscdk.services.logs.LogGroup;
import software.amazon.awscdk.services.logs.RetentionDays;
import software.amazon.awscdk.services.wafv2.CfnLoggingConfiguration;
import software.amazon.awscdk.services.wafv2.CfnWebACL;
import software.amazon.awscdk.services.wafv2.CfnWebACL.AllowActionProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.AssociationConfigProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.DefaultActionProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.FieldToMatchProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.RuleProperty;
import software.amazon.awscdk.services.wafv2.CfnWebACL.StatementProperty;
import software.constructs.Construct;

/** Blocks floods and known attackers at the edge locations, and counts other attacks. */
public final class ViewerFirewall {
    private static final FieldToMatchProperty PATH =
            FieldToMatchProperty.builder().uriPath(Map.of()).build();

    private static final StatementProperty PICTURES =
            FirewallRules.matches(PATH, "^/(images|files)/");

    /**
     * Anonymous requests that make the platform hash a password or send a mail. A sign-in has at
     * most one of them. Its other steps need a session, an unguessable secret, or a code whose
     * attempts user-service limits.
     */
    private static final StatementProperty SIGN_INS = postsTo("login|login/mail|forgot-password");

    /**
     * Requests that can create an account. They have their own limit, because user-service does not
     * limit them per IP address.
     */
    private static final StatementProperty REGISTRATIONS = postsTo("register|wallet");

    private final CfnWebACL firewall;

    public ViewerFirewall(Construct scope) {
        firewall =
                CfnWebACL.Builder.create(scope, "ViewerFirewall")
                        .scope("CLOUDFRONT")
                        .defaultAction(
                                DefaultActionProperty.builder()
                                        .allow(AllowActionProperty.builder().build())
                                        .build())
                        .visibilityConfig(FirewallRules.metricsNamed("ViewerFirewall"))
                        .rules(rules())
                        // The default of 16 KiB is shorter than many proposals. Larger bodies are
                        // limited by the gateway.
                        .associationConfig(inspectBodiesUpTo("KB_64"))
                        .build();
        logBlocked(scope);
    }

    public String arn() {
        return firewall.getAttrArn();
    }

    private static StatementProperty postsTo(String authRoutes) {
        return FirewallRules.both(
                FirewallRules.matches(
                        FieldToMatchProperty.builder().method(Map.of()).build(), "EXACTLY", "POST"),
                FirewallRules.matchesNormalized(PATH, "^/api/v1/auth/(" + authRoutes + ")/?(;|$)"));
    }

    /** The limits are high, because a hall with 500 members shares one IP address. */
    private static List<RuleProperty> rules() {
        return List.of(
                FirewallRules.rateLimitPerMinute(0, "SignInRate", 1_500, SIGN_INS),
                FirewallRules.rateLimitPerMinute(1, "RegistrationRate", 60, REGISTRATIONS),
                // A page with a running vote sends a request per second, after it has loaded.
                FirewallRules.rateLimitPerMinute(
                        2, "RequestRate", 60_000, FirewallRules.not(PICTURES)),
                // A page can show dozens of pictures, which the browser then keeps.
                FirewallRules.rateLimitPerMinute(3, "PictureRate", 30_000, PICTURES),
                FirewallRules.managed(4, "AWSManagedRulesAmazonIpReputationList"),
                // These rules inspect the content of requests. They only count: proposals and
                // searches may quote anything, even a script, which is stored as text and never
                // run. They would also block uploads for their size.
                FirewallRules.onlyCounted(5, "AWSManagedRulesKnownBadInputsRuleSet"),
                FirewallRules.onlyCounted(6, "AWSManagedRulesCommonRuleSet"));
    }

    private static AssociationConfigProperty inspectBodiesUpTo(String limit) {
        return AssociationConfigProperty.builder()
                .requestBody(Map.of("CLOUDFRONT", Map.of("defaultSizeInspectionLimit", limit)))
                .build();
    }

    private void logBlocked(Construct scope) {
        LogGroup log =
                LogGroup.Builder.create(scope, "FirewallLog")
                        // WAF requires this prefix.
                        .logGroupName("aws-waf-logs-rechain-dao-edge")
                        .retention(RetentionDays.ONE_MONTH)
                        .build();
        CfnLoggingConfiguration.Builder.create(scope, "FirewallLogging")
                .resourceArn(firewall.getAttrArn())
                .logDestinationConfigs(List.of(log.getLogGroupArn()))
                // The paths of mailed links contain secrets.
                .redactedFields(
                        List.of(
                                header("authorization"),
                                header("cookie"),
                                Map.of("uriPath", Map.of())))
                .loggingFilter(onlyWhatIsBlocked())
                .build();
    }

    private static Map<String, Object> header(String name) {
        return Map.of("singleHeader", Map.of("Name", name));
    }

    private static Map<String, Object> onlyWhatIsBlocked() {
        return Map.of(
                "DefaultBehavior",
                "DROP",
                "Filters",
                List.of(
                        Map.of(
                                "Behavior",
                                "KEEP",
                                "Requirement",
                                "MEETS_ANY",
                                "Conditions",
                                List.of(
                                        Map.of("ActionCondition", Map.of("Action", "BLOCK")),
                                        Map.of("ActionCondition", Map.of("Action", "COUNT"))))));
    }
}
