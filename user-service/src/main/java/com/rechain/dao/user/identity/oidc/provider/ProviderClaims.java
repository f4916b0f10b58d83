package com.rechain.dao.user.identity.oidc.provider;

import com.rechain.dao.platform.text.TextRule;
import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.user.shared.text.LanguageTag;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The OpenID Connect provider's claims about a user. Claims that cannot be used are left out.
 *
 * @param issuer the provider
 * @param subject the person's id at the provider. It never changes, unlike everything else
 * @param username the name that the person signs in with at the provider
 * @param displayName the person's name, for people to read
 * @param locale the person's language, as a BCP 47 tag
 * @param address the person's e-mail address
 * @param addressVerified whether the provider has checked that the person reads its mail
 */
public record ProviderClaims(
        String issuer,
        String subject,
        @Nullable String username,
        @Nullable String displayName,
        @Nullable String locale,
        @Nullable EmailAddress address,
        boolean addressVerified) {
    private static final TextRule NAME = TextRule.line(1, 100);

    /** Reads the standard claims (OpenID Connect Core 1.0, section 5.1) of a verified token. */
    static ProviderClaims of(String issuer, String subject, Map<String, ?> claims) {
        Object verified = claims.get("email_verified");
        return new ProviderClaims(
                issuer,
                subject,
                name(claims.get("preferred_username")),
                name(claims.get("name")),
                locale(claims.get("locale")),
                text(claims.get("email")).flatMap(EmailAddress::parse).orElse(null),
                // Some providers send it as text.
                Boolean.TRUE.equals(verified) || "true".equals(verified));
    }

    /** The email address, if the provider has verified it. Others are not trusted. */
    public Optional<EmailAddress> provedAddress() {
        return Optional.ofNullable(address).filter(_ -> addressVerified);
    }

    /** The name by which people recognize this identity. */
    public @Nullable String label() {
        return address == null ? username : address.text();
    }

    private static Optional<String> text(@Nullable Object claim) {
        return claim instanceof String text ? Optional.of(text) : Optional.empty();
    }

    private static @Nullable String name(@Nullable Object claim) {
        return text(claim)
                .map(WrittenText::cleanLine)
                .filter(name -> NAME.check("name", name).isEmpty())
                .orElse(null);
    }

    private static @Nullable String locale(@Nullable Object claim) {
        // Some providers write en_GB.
        return text(claim)
                .map(tag -> tag.replace('_', '-'))
                .filter(LanguageTag.Check::isTag)
                .orElse(null);
    }
}
