package com.rechain.dao.media.delivery.address;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.media.MediaConfig;
import com.rechain.dao.platform.file.FileKey;
import com.rechain.dao.platform.runtime.InternalConfig;
import com.rechain.dao.test.fake.TestSettings;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DownloadUrlSignerTest {
    private static final Instant NOW = Instant.parse("2026-12-24T18:20:00Z");
    private static final FileKey FILE = key("mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c");

    private final DownloadUrlSigner addresses = at(NOW, "one secret");

    @Test
    void anAddressWorksForAnHourRoundedUp() {
        assertThat(addresses.expiry()).isEqualTo("2026-12-24T20:00:00Z");
        assertThat(at(Instant.parse("2026-12-24T18:00:00Z"), "").expiry())
                .isEqualTo("2026-12-24T19:00:00Z");
    }

    @Test
    void itWorksUntilItsEnd() {
        Signed signed = signed();

        assertThat(signed.remaining(addresses, FILE)).contains(Duration.ofMinutes(100));
        assertThat(signed.remaining(at(addresses.expiry(), "one secret"), FILE)).isEmpty();
    }

    @Test
    void itWorksForOneFileOnly() {
        FileKey other = key("mfrggzdfmztwq2lknnwg23tpobyxe43a-1600x1200-a3b18c");

        assertThat(signed().remaining(addresses, other)).isEmpty();
    }

    @Test
    void itCannotBeExtendedOrMadeElsewhere() {
        Signed signed = signed();
        Signed longer = new Signed(signed.until() + "0", signed.signature());

        assertThat(longer.remaining(addresses, FILE)).isEmpty();
        assertThat(signed.remaining(at(NOW, "another secret"), FILE)).isEmpty();
        assertThat(addresses.remainingLifetime(FILE, "-1", signed.signature())).isEmpty();
        assertThat(addresses.remainingLifetime(FILE, "9".repeat(100), signed.signature()))
                .isEmpty();
        assertThat(addresses.remainingLifetime(FILE, signed.until(), null)).isEmpty();
        assertThat(addresses.remainingLifetime(FILE, null, signed.signature())).isEmpty();
    }

    private Signed signed() {
        String[] parts = addresses.query(FILE, addresses.expiry()).split("[=&]", -1);
        return new Signed(parts[1], parts[3]);
    }

    private record Signed(String until, String signature) {
        Optional<Duration> remaining(DownloadUrlSigner addresses, FileKey file) {
            return addresses.remainingLifetime(file, until, signature);
        }
    }

    private static DownloadUrlSigner at(Instant now, String secret) {
        InternalConfig internal = () -> Optional.of(secret);
        return new DownloadUrlSigner(
                TestSettings.of(MediaConfig.class, Map.of()),
                internal,
                Clock.fixed(now, ZoneOffset.UTC));
    }

    private static FileKey key(String text) {
        return FileKey.parse(text).orElseThrow();
    }
}
