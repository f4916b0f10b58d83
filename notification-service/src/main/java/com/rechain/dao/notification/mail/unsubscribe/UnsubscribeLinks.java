package com.rechain.dao.notification.mail.unsubscribe;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.platform.encoding.Base64Url;
import com.rechain.dao.platform.encoding.Digests;
import com.rechain.dao.platform.runtime.InternalConfig;
import jakarta.enterprise.context.ApplicationScoped;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Creates and verifies unsubscribe links. A link contains its {@link Subscription} and a signature,
 * so nothing is stored, and links never expire.
 */
@ApplicationScoped
public class UnsubscribeLinks {
    private static final int SIGNATURE_BYTES = 16;
    private static final String SEPARATOR = " ";
    private static final String NO_ACCOUNT_PREFIX = "@";
    private static final String SEVERAL_KINDS = "*";

    private final String publicUrl;
    private final byte[] key;

    /**
     * @param secret signs the links; by default it is derived from the internal secret
     */
    UnsubscribeLinks(
            @ConfigProperty(name = "dao.public-url") String publicUrl,
            @ConfigProperty(name = "dao.unsubscribe.secret") Optional<String> secret,
            InternalConfig internal) {
        this.publicUrl = publicUrl.replaceAll("/+$", "");
        String source = secret.or(internal::secret).orElse("");
        this.key =
                Digests.hmacSha256(
                        ("dao:" + source).getBytes(UTF_8), "dao-unsubscribe".getBytes(UTF_8));
    }

    public String url(Subscription subscription) {
        return publicUrl + "/unsubscribe/" + token(subscription);
    }

    String token(Subscription subscription) {
        NotificationKind kind = subscription.kind();
        String content =
                String.join(
                        SEPARATOR,
                        (subscription.hasAccount() ? "" : NO_ACCOUNT_PREFIX)
                                + subscription.readerId(),
                        kind == null ? SEVERAL_KINDS : kind.name(),
                        subscription.language().name());
        byte[] text = content.getBytes(UTF_8);
        byte[] signed = Arrays.copyOf(signature(text), SIGNATURE_BYTES + text.length);
        System.arraycopy(text, 0, signed, SIGNATURE_BYTES, text.length);
        return Base64Url.encode(signed);
    }

    /** Parses a link's token; empty if it is malformed or its signature is wrong. */
    Optional<Subscription> read(String token) {
        byte[] signed;
        try {
            signed = Base64.getUrlDecoder().decode(token);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
        if (signed.length <= SIGNATURE_BYTES) {
            return Optional.empty();
        }
        byte[] text = Arrays.copyOfRange(signed, SIGNATURE_BYTES, signed.length);
        byte[] signature = Arrays.copyOf(signed, SIGNATURE_BYTES);
        return MessageDigest.isEqual(signature, signature(text))
                ? Optional.of(subscription(new String(text, UTF_8)))
                : Optional.empty();
    }

    private static Subscription subscription(String content) {
        String[] parts = content.split(SEPARATOR, -1);
        return new Subscription(
                UUID.fromString(parts[0].replace(NO_ACCOUNT_PREFIX, "")),
                !parts[0].startsWith(NO_ACCOUNT_PREFIX),
                parts[1].equals(SEVERAL_KINDS) ? null : NotificationKind.valueOf(parts[1]),
                Language.valueOf(parts[2]));
    }

    private byte[] signature(byte[] text) {
        return Arrays.copyOf(Digests.hmacSha256(key, text), SIGNATURE_BYTES);
    }
}
