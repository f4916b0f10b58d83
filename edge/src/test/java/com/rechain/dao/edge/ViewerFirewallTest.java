package com.rechain.dao.edge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ViewerFirewallTest {
    private final Template template = Template.edge();
    private final JsonNode firewall = template.only("AWS::WAFv2::WebACL");

    @Test
    void itProtectsTheDistribution() {
        JsonNode used =
                template.only("AWS::CloudFront::Distribution").at("/DistributionConfig/WebACLId");

        assertThat(firewall.get("Scope").asText()).isEqualTo("CLOUDFRONT");
        assertThat(template.at(used)).isEqualTo(firewall);
    }

    @Test
    void itBlocksAddressesWithABadReputation() {
        JsonNode rule = rule("AWSManagedRulesAmazonIpReputationList");

        assertThat(rule.at("/Statement/ManagedRuleGroupStatement/VendorName").asText())
                .isEqualTo("AWS");
        assertThat(rule.at("/OverrideAction/None").isObject()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"AWSManagedRulesKnownBadInputsRuleSet", "AWSManagedRulesCommonRuleSet"})
    void contentIsOnlyCountedNotBlocked(String group) {
        JsonNode rule = rule(group);

        assertThat(rule.at("/OverrideAction/Count").isObject()).isTrue();
        assertThat(rule.at("/OverrideAction").has("None")).isFalse();
    }

    @Test
    void wholeProposalsAreInspected() {
        assertThat(
                        firewall.at(
                                        "/AssociationConfig/RequestBody/CLOUDFRONT/DefaultSizeInspectionLimit")
                                .asText())
                .isEqualTo("KB_64");
    }

    @Test
    void eachOf500PeopleAtAnAddressMaySend120RequestsAMinute() {
        JsonNode rate = rule("RequestRate").at("/Statement/RateBasedStatement");

        assertThat(rate.get("Limit").asInt()).isEqualTo(500 * 120);
        assertThat(rate.get("EvaluationWindowSec").asInt()).isEqualTo(60);
        assertThat(rate.get("AggregateKeyType").asText()).isEqualTo("IP");
        assertThat(rate.at("/ScopeDownStatement/NotStatement/Statement"))
                .isEqualTo(
                        rule("PictureRate").at("/Statement/RateBasedStatement/ScopeDownStatement"));
    }

    @Test
    void eachOf500PeopleAtAnAddressMayLoad60PicturesAMinute() {
        JsonNode rate = rule("PictureRate").at("/Statement/RateBasedStatement");

        assertThat(rate.get("Limit").asInt()).isEqualTo(500 * 60);
        assertThat(rate.at("/ScopeDownStatement/RegexMatchStatement/RegexString").asText())
                .isEqualTo("^/(images|files)/");
    }

    @Test
    void noRuleBlocksAnUploadBecauseOfItsSize() {
        assertThat(firewall.get("Rules"))
                .filteredOn(rule -> rule.has("Action") || rule.at("/OverrideAction").has("None"))
                .extracting(rule -> rule.get("Name").asText())
                .containsExactly(
                        "SignInRate",
                        "RegistrationRate",
                        "RequestRate",
                        "PictureRate",
                        "AWSManagedRulesAmazonIpReputationList");
        assertThat(firewall.toString()).doesNotContain("SizeConstraintStatement");
    }

    @Test
    void eachOf500PeopleAtAnAddressMayTryToSignInThreeTimesAMinuteAndThenGets429() {
        JsonNode rule = rule("SignInRate");
        JsonNode rate = rule.at("/Statement/RateBasedStatement");

        assertThat(rate.get("Limit").asInt()).isEqualTo(500 * 3);
        assertThat(rule.at("/Action/Block/CustomResponse/ResponseCode").asInt()).isEqualTo(429);
    }

    @Test
    void ofAllAuthRoutesOnlyThoseThatHashAPasswordOrSendAMailForAnyoneCount() throws IOException {
        JsonNode both =
                rule("SignInRate")
                        .at(
                                "/Statement/RateBasedStatement/ScopeDownStatement/AndStatement/Statements");
        Pattern counted = Pattern.compile(both.at("/1/RegexMatchStatement/RegexString").asText());

        assertThat(both.at("/0/ByteMatchStatement/FieldToMatch").toString())
                .isEqualTo("{\"Method\":{}}");
        assertThat(both.at("/0/ByteMatchStatement/SearchString").asText()).isEqualTo("POST");
        assertThat(CachingTest.documentedPaths().filter(counted.asPredicate()))
                .containsExactlyInAnyOrder(
                        "/api/v1/auth/login",
                        "/api/v1/auth/login/mail",
                        "/api/v1/auth/forgot-password");
        assertThat(both.at("/1/RegexMatchStatement/TextTransformations").findValuesAsText("Type"))
                .containsExactly("URL_DECODE", "NORMALIZE_PATH");
    }

    @Test
    void anAddressMayRegister60TimesAMinute() throws IOException {
        JsonNode rule = rule("RegistrationRate");
        Pattern counted = Pattern.compile(rule.findValue("RegexString").asText());

        assertThat(rule.findValue("Limit").asInt()).isEqualTo(60);
        assertThat(CachingTest.documentedPaths().filter(counted.asPredicate()))
                .containsExactlyInAnyOrder("/api/v1/auth/register", "/api/v1/auth/wallet");
    }

    @Test
    void everyRuleHasItsOwnMetricAndPriority() {
        assertThat(firewall.get("Rules"))
                .hasSize(7)
                .allSatisfy(rule ->
                        assertThat(rule.at("/VisibilityConfig/MetricName").asText())
                                .isEqualTo(rule.get("Name").asText()));
        assertThat(firewall.get("Rules"))
                .extracting(rule -> rule.get("Priority").asInt())
                .doesNotHaveDuplicates();
    }

    @Test
    void whatIsBlockedIsLoggedWithoutTokensCookiesAndPaths() {
        JsonNode logging = template.only("AWS::WAFv2::LoggingConfiguration");

        assertThat(logging.get("RedactedFields"))
                .extracting(JsonNode::toString)
                .containsExactly(
                        "{\"SingleHeader\":{\"Name\":\"authorization\"}}",
                        "{\"SingleHeader\":{\"Name\":\"cookie\"}}",
                        "{\"UriPath\":{}}");
        assertThat(template.only("AWS::Logs::LogGroup").get("LogGroupName").asText())
                .startsWith("aws-waf-logs-");
    }

    private JsonNode rule(String name) {
        for (JsonNode rule : firewall.get("Rules")) {
            if (rule.get("Name").asText().equals(name)) {
                return rule;
            }
        }
        throw new AssertionError("no rule " + name);
    }
}
