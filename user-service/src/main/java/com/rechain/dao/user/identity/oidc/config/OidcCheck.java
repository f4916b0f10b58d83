package com.rechain.dao.user.identity.oidc.config;

import com.rechain.dao.platform.runtime.production.ProductionCheck;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Checks the OpenID Connect provider's settings when the service starts in production. */
@ApplicationScoped
public class OidcCheck implements ProductionCheck {
    // Limits the issuer to what its database column can store.
    private static final Pattern ISSUER = Pattern.compile("[\\x21-\\x7e]{1,255}");

    private final OidcConfig config;
    private final String publicUrl;

    OidcCheck(OidcConfig config, @ConfigProperty(name = "dao.public-url") String publicUrl) {
        this.config = config;
        this.publicUrl = publicUrl;
    }

    @Override
    public List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        flaws(config).forEach(flaw -> findings.add(Finding.stop(flaw)));
        if (config.issuer().isPresent() && !ProviderUrls.isSafe(publicUrl)) {
            findings.add(
                    Finding.warn(
                            "dao.public-url (DAO_PUBLIC_URL) must begin with https://, or the provider sends people"
                                    + " back over plain HTTP"));
        }
        return List.copyOf(findings);
    }

    /** Lists the errors in the settings; empty if there are none, or no issuer is set. */
    static List<String> flaws(OidcConfig config) {
        if (config.issuer().isEmpty()) {
            return List.of();
        }
        List<String> flaws = new ArrayList<>();
        String issuer = config.issuer().get();
        if (!ISSUER.matcher(issuer).matches() || !ProviderUrls.isSafe(issuer)) {
            flaws.add(
                    "dao.oidc.issuer (DAO_OIDC_ISSUER) must be an address of at most 255 characters that begins with"
                            + " https://. Plain http:// is accepted on this machine only");
        }
        if (config.clientId().isEmpty()) {
            flaws.add("dao.oidc.client-id (DAO_OIDC_CLIENT_ID) is missing");
        }
        if (config.clientSecret().isEmpty()) {
            flaws.add("dao.oidc.client-secret (DAO_OIDC_CLIENT_SECRET) is missing");
        }
        return List.copyOf(flaws);
    }
}
