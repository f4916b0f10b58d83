package com.rechain.dao.user.identity.oidc.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.runtime.production.ProductionCheck.Finding;
import com.rechain.dao.platform.runtime.production.ProductionCheck.Severity;
import com.rechain.dao.test.fake.TestSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OidcCheckTest {
    private static final String PUBLIC_URL = "https://dao.example.org";

    @Test
    void withoutAnIssuerThereIsNoProvider() {
        // Compose and the chart may pass on empty values.
        Map<String, String> settings =
                Map.of("dao.oidc.issuer", "", "dao.oidc.client-id", "", "dao.oidc.name", "");

        assertThat(findings(settings, "http://dao.example.org")).isEmpty();
        assertThat(ProviderSettings.of(config(settings))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://login.example.org/realms/members",
                "https://login.example.org/",
                "http://localhost:8180",
                "http://127.0.0.1:8180/realms/members",
                "http://[::1]:8180"
            })
    void anIssuerWithTlsOrOnThisMachineIsAccepted(String issuer) {
        assertThat(findings(complete(issuer), PUBLIC_URL)).isEmpty();
        assertThat(ProviderSettings.of(config(complete(issuer))))
                .map(ProviderSettings::issuer)
                .hasValue(issuer);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://login.example.org",
                "http://127.0.0.1.example.org",
                "http://localhost.example.org",
                "http://10.0.0.1",
                "https://user@login.example.org",
                "login.example.org",
                "https://",
                "not an address"
            })
    void anyOtherIssuerStopsTheService(String issuer) {
        assertThat(findings(complete(issuer), PUBLIC_URL))
                .singleElement()
                .satisfies(finding -> assertThat(finding.severity()).isEqualTo(Severity.STOP))
                .satisfies(finding -> assertThat(finding.message()).contains("DAO_OIDC_ISSUER"));
        assertThat(ProviderSettings.of(config(complete(issuer)))).isEmpty();
    }

    @Test
    void idAndSecretAreNeeded() {
        assertThat(findings(Map.of("dao.oidc.issuer", "https://login.example.org"), PUBLIC_URL))
                .extracting(Finding::message)
                .containsExactly(
                        "dao.oidc.client-id (DAO_OIDC_CLIENT_ID) is missing",
                        "dao.oidc.client-secret (DAO_OIDC_CLIENT_SECRET) is missing");
    }

    @Test
    void aPublicAddressWithoutTlsCausesAWarning() {
        assertThat(findings(complete("https://login.example.org"), "http://dao.example.org"))
                .singleElement()
                .satisfies(finding -> assertThat(finding.severity()).isEqualTo(Severity.WARN));
    }

    @Test
    void theNameIsThatOfTheHostUnlessThereIsAnother() {
        Map<String, String> settings = complete("https://login.example.org/realms/members");
        assertThat(ProviderSettings.of(config(settings)))
                .map(ProviderSettings::name)
                .hasValue("login.example.org");

        settings.put("dao.oidc.name", "Members");

        assertThat(ProviderSettings.of(config(settings)))
                .map(ProviderSettings::name)
                .hasValue("Members");
    }

    private static Map<String, String> complete(String issuer) {
        return new HashMap<>(
                Map.of(
                        "dao.oidc.issuer", issuer,
                        "dao.oidc.client-id", "dao",
                        "dao.oidc.client-secret", "secret"));
    }

    private static List<Finding> findings(Map<String, String> settings, String publicUrl) {
        return new OidcCheck(config(settings), publicUrl).findings();
    }

    private static OidcConfig config(Map<String, String> settings) {
        return TestSettings.of(OidcConfig.class, settings);
    }
}
