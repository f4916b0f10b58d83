package com.rechain.dao.notification.mail.smtp;

import com.rechain.dao.platform.runtime.production.ProductionCheck;
import jakarta.enterprise.context.ApplicationScoped;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Prevents a start in production if the SMTP OAuth settings cannot work. */
@ApplicationScoped
class SmtpOAuthCheck implements ProductionCheck {
    private static final Set<String> THIS_MACHINE = Set.of("localhost", "127.0.0.1", "[::1]");

    private final SmtpOAuthConfig config;

    SmtpOAuthCheck(SmtpOAuthConfig config) {
        this.config = config;
    }

    @Override
    public List<Finding> findings() {
        return isWanted(config)
                ? configError(config).map(Finding::stop).stream().toList()
                : List.of();
    }

    static boolean isWanted(SmtpOAuthConfig config) {
        return Stream.of(
                        config.tokenUrl(),
                        config.clientId(),
                        config.clientSecret(),
                        config.refreshToken())
                .anyMatch(Optional::isPresent);
    }

    static Optional<String> configError(SmtpOAuthConfig config) {
        if (config.tokenUrl().filter(SmtpOAuthCheck::isSecureUrl).isEmpty()) {
            return Optional.of(
                    "DAO_SMTP_OAUTH_TOKEN_URL must be the https:// address where the mail provider issues tokens");
        }
        if (config.clientId().isEmpty()) {
            return Optional.of("DAO_SMTP_OAUTH_CLIENT_ID is missing");
        }
        return config.clientSecret().isEmpty() && config.refreshToken().isEmpty()
                ? Optional.of(
                        "DAO_SMTP_OAUTH_CLIENT_SECRET or DAO_SMTP_OAUTH_REFRESH_TOKEN is missing")
                : Optional.empty();
    }

    private static boolean isSecureUrl(String url) {
        try {
            URI uri = new URI(url);
            return uri.getHost() != null
                    && ("https".equals(uri.getScheme())
                            || ("http".equals(uri.getScheme())
                                    && THIS_MACHINE.contains(uri.getHost())));
        } catch (URISyntaxException _) {
            return false;
        }
    }
}
