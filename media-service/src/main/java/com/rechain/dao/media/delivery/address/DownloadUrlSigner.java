package com.rechain.dao.media.delivery.address;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.media.MediaConfig;
import com.rechain.dao.platform.encoding.Base64Url;
import com.rechain.dao.platform.encoding.Digests;
import com.rechain.dao.platform.file.FileKey;
import com.rechain.dao.platform.runtime.InternalConfig;
import jakarta.enterprise.context.ApplicationScoped;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Signs file URLs with an HMAC, so that nothing has to be stored about them. A signature is valid
 * for all sizes and formats of its file.
 */
@ApplicationScoped
public class DownloadUrlSigner {
    private static final String PURPOSE = "dao-media-address";

    private final byte[] key;
    private final Duration validFor;
    private final Clock clock;

    DownloadUrlSigner(MediaConfig config, InternalConfig internal, Clock clock) {
        String secret = config.signingSecret().or(internal::secret).orElse("");
        this.key = Digests.hmacSha256(("dao:" + secret).getBytes(UTF_8), PURPOSE.getBytes(UTF_8));
        this.validFor = config.signedFor();
        this.clock = clock;
    }

    /**
     * The expiry time for a URL signed now. It is rounded up to the full hour, so that a reloaded
     * page gets the same URLs and the browser's cache is used.
     */
    public Instant expiry() {
        Instant earliest = clock.instant().plus(validFor);
        Instant hour = earliest.truncatedTo(ChronoUnit.HOURS);
        return hour.equals(earliest) ? hour : hour.plus(1, ChronoUnit.HOURS);
    }

    /** The signed query string for a file URL that expires at {@code end}. */
    public String query(FileKey file, Instant end) {
        return "until=%d&signature=%s"
                .formatted(end.getEpochSecond(), signature(file, end.getEpochSecond()));
    }

    /** The remaining lifetime of a signed URL; empty if it is invalid or has expired. */
    public Optional<Duration> remainingLifetime(
            FileKey file, @Nullable String until, @Nullable String signature) {
        if (until == null || signature == null || !until.matches("[0-9]{1,12}")) {
            return Optional.empty();
        }
        long end = Long.parseLong(until);
        boolean valid =
                MessageDigest.isEqual(
                        signature(file, end).getBytes(UTF_8), signature.getBytes(UTF_8));
        Duration left = Duration.between(clock.instant(), Instant.ofEpochSecond(end));
        return valid && left.isPositive() ? Optional.of(left) : Optional.empty();
    }

    private String signature(FileKey file, long until) {
        return Base64Url.encode(Digests.hmacSha256(key, (file + "\n" + until).getBytes(UTF_8)));
    }
}
