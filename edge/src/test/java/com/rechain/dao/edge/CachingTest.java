package com.rechain.dao.edge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.http.CacheControlValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class CachingTest {
    private static final String KEY = "/ParametersInCacheKeyAndForwardedToOrigin";
    private static final String ALL_VIEWER = "216adef6-5c7f-47e4-b989-5492eafa07d3";
    private static final Path CONTRACTS = Path.of("..", "contracts", "openapi");

    private final PathBehaviors rules = PathBehaviors.ofEdge();

    @Test
    void anAssetMayBeCachedForAYear() {
        JsonNode policy = rules.cachePolicy("/assets/app-4f1c.js");

        assertThat(policy.get("MaxTTL").asLong()).isEqualTo(31_536_000);
        assertThat(policy.at(KEY + "/HeadersConfig/HeaderBehavior").asText()).isEqualTo("none");
        assertThat(policy.at(KEY + "/QueryStringsConfig/QueryStringBehavior").asText())
                .isEqualTo("none");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/index.html", "/proposals/1", "/service-worker.js"})
    void aPageIsCachedOnlyIfItsHeadersAllowIt(String path) {
        assertThat(rules.cachePolicy(path).get("DefaultTTL").asLong()).isZero();
        assertThat(rules.behavior(path).has("PathPattern")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api/v1/proposals",
                "/api/v1/proposals/1",
                "/api/v1/proposals/1/tally",
                "/api/v1/proposals/1/result",
                "/api/v1/proposals/1/ballots",
                "/api/v1/spaces",
                "/.well-known/jwks.json",
                "/openapi.json",
                "/openapi.yaml"
            })
    void aPublicResponseIsCachedAsLongAsItsHeadersAllow(String path) {
        assertThat(rules.isNeverCached(path)).isFalse();
        assertThat(rules.cachePolicy(path).get("MinTTL").asLong()).isZero();
        assertThat(rules.cachePolicy(path).get("DefaultTTL").asLong()).isZero();
    }

    @Test
    void aStaleResponseIsSentDuringAnOutageAsLongAsTheServicesAllow() {
        // CloudFront sends stale responses for the shorter of the directive and MaxTTL.
        assertThat(CacheControlValues.FOR_EVERYONE).contains("stale-if-error=300");
        assertThat(rules.cachePolicy("/api/v1/proposals").get("MaxTTL").asLong()).isEqualTo(300);
    }

    @Test
    void theTokenAndTheFreshnessTokenArePartOfTheKey() {
        JsonNode key = rules.cachePolicy("/api/v1/proposals").at(KEY);

        assertThat(key.at("/HeadersConfig/Headers"))
                .extracting(JsonNode::asText)
                .containsExactly("Authorization", "Freshness-Token");
        assertThat(key.at("/QueryStringsConfig/QueryStringBehavior").asText()).isEqualTo("all");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/v1/proposals", "/api/v1/browser-measurements"})
    void noCookieReachesTheServicesOnCachedPaths(String path) {
        JsonNode forwarded =
                rules.template()
                        .at(rules.behavior(path).get("OriginRequestPolicyId"))
                        .get("OriginRequestPolicyConfig");

        assertThat(forwarded.at("/CookiesConfig/CookieBehavior").asText()).isEqualTo("none");
        assertThat(forwarded.at("/HeadersConfig/HeaderBehavior").asText()).isEqualTo("allViewer");
        assertThat(forwarded.at("/QueryStringsConfig/QueryStringBehavior").asText())
                .isEqualTo("all");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api/v1/auth/login",
                "/api/v1/auth/refresh",
                "/api/v1/users/me",
                "/api/v1/users/me/x.css",
                "/api/v1/users/me/ballots",
                "/api/v1/proposals/1/ballot",
                "/api/v1/proposals/1/ballot/x.js",
                "/api/v1/proposals/1/ballot/preview",
                "/api/v1/proposals/1/stream",
                "/api/v1/meetings/1/floor/stream",
                "/api/v1/spaces/1/weights",
                "/api/v1/uploads",
                "/api/v1/uploads/1/parts/2",
                "/api/v1/proposals/1/ballots/export",
                "/api/v1/proposals/1/ballots/export/checksum",
                "/api/v1/proposals/1/result/export",
                "/api/v1/proposals/calendar",
                "/api/v1/proposals/calendar/ab",
                "/api/v1/invitation-links/ab",
                "/invitation-links/ab",
                "/api/v1/links/ab",
                "/api/v1/notifications",
                "/api/v1/notifications/preferences",
                "/api/v1/operator/audit-log",
                "/links/ab",
                "/sign-in/callback",
                "/unsubscribe/ab",
                "/files/ab",
                "/files/ab-400.webp",
                "/health"
            })
    void privatePathsAndUploadsAreNeverCachedAndArriveUnchanged(String path) {
        assertThat(rules.isNeverCached(path)).isTrue();
        assertThat(rules.behavior(path).get("OriginRequestPolicyId").asText())
                .isEqualTo(ALL_VIEWER);
    }

    @ParameterizedTest
    @MethodSource("documentedPaths")
    void everyApiPathGoesToTheLoadBalancerWithAnyMethodAndOnlyWithTls(String path) {
        JsonNode behavior = rules.behavior(path);

        assertThat(behavior.get("TargetOriginId").asText()).isEqualTo("api");
        assertThat(behavior.get("ViewerProtocolPolicy").asText())
                // Many apps fetch webcal:// by http.
                .isEqualTo(
                        path.startsWith("/api/v1/proposals/calendar")
                                ? "redirect-to-https"
                                : "https-only");
        assertThat(behavior.get("AllowedMethods"))
                .extracting(JsonNode::asText)
                .contains("GET", "POST", "PUT", "PATCH", "DELETE");
        // By default, CloudFront caches only GET and HEAD.
        assertThat(behavior.has("CachedMethods")).isFalse();
    }

    static Stream<String> documentedPaths() throws IOException {
        Pattern path = Pattern.compile("^  (/\\S+):$", Pattern.MULTILINE);
        StringBuilder all = new StringBuilder();
        try (Stream<Path> contracts = Files.list(CONTRACTS)) {
            for (Path contract : contracts.sorted().toList()) {
                all.append(Files.readString(contract));
            }
        }
        List<String> paths = path.matcher(all).results().map(MatchResult::group).toList();
        return paths.stream()
                .map(line -> line.strip().replace(":", ""))
                // These have rules of their own.
                .filter(line -> !line.startsWith("/images/"));
    }

    @Test
    void aPictureIsCachedAsLongAsItsHeadersAllowWithItsPathAsTheKey() {
        JsonNode policy = rules.cachePolicy("/images/ab-400.webp");

        // CloudFront prefers s-maxage, which is a day, to max-age, which is a year.
        assertThat(policy.get("MinTTL").asLong()).isZero();
        assertThat(policy.get("MaxTTL").asLong()).isGreaterThanOrEqualTo(86_400);
        assertThat(policy.at(KEY + "/HeadersConfig/HeaderBehavior").asText()).isEqualTo("none");
        assertThat(policy.at(KEY + "/QueryStringsConfig/QueryStringBehavior").asText())
                .isEqualTo("none");
        assertThat(rules.behavior("/images/ab").has("OriginRequestPolicyId")).isFalse();
    }

    @Test
    void aTileOfTheLogMayBeCachedForAYear() {
        assertThat(rules.cachePolicy("/log/tile/0/x001/234").get("MaxTTL").asLong())
                .isEqualTo(31_536_000);
    }

    @Test
    void noPolicyCachesPrivateResponses() {
        // With a higher minimum, CloudFront would cache private and no-store responses.
        assertThat(rules.template().properties("AWS::CloudFront::CachePolicy"))
                .hasSize(3)
                .allSatisfy(policy ->
                        assertThat(policy.at("/CachePolicyConfig/MinTTL").asLong()).isZero());
    }

    @Test
    void noPolicyHasCookiesInItsKey() {
        assertThat(rules.template().properties("AWS::CloudFront::CachePolicy"))
                .extracting(policy ->
                        policy.at("/CachePolicyConfig" + KEY + "/CookiesConfig/CookieBehavior")
                                .asText())
                .containsExactly("none", "none", "none");
    }

    @Test
    void errorsAreNotCachedAndNotReplaced() {
        JsonNode errors =
                rules.template()
                        .only("AWS::CloudFront::Distribution")
                        .at("/DistributionConfig/CustomErrorResponses");

        assertThat(errors)
                .extracting(error -> error.get("ErrorCode").asInt())
                .containsExactly(404, 405, 414, 500, 501, 502, 503, 504);
        assertThat(errors)
                .allSatisfy(error -> {
                    assertThat(error.get("ErrorCachingMinTTL").asInt()).isZero();
                    assertThat(error.has("ResponsePagePath")).isFalse();
                });
    }
}
