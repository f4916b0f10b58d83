package com.rechain.dao.user.identity.personaldata;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.shared.text.TextLanguages;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The README in the ZIP file of a user's personal data, in the user's language. */
final class ArchiveReadme {
    private static final Map<Locale, String> TEXTS =
            TextLanguages.ALL.stream()
                    .collect(
                            Collectors.toUnmodifiableMap(Function.identity(), ArchiveReadme::load));

    private ArchiveReadme() {}

    /**
     * The README for {@code account}.
     *
     * @param acceptLanguage the languages of the browser, for an account without a language
     */
    static String of(AccountView account, @Nullable String acceptLanguage, Instant now) {
        String wanted = account.locale() == null ? acceptLanguage : account.locale();
        return Objects.requireNonNull(TEXTS.get(TextLanguages.preferred(wanted)))
                .replace("{time}", now.truncatedTo(ChronoUnit.SECONDS).toString())
                .replace("{handle}", account.handle());
    }

    private static String load(Locale language) {
        String file = "readme_" + language.getLanguage() + ".txt";
        try (InputStream in = ArchiveReadme.class.getResourceAsStream(file)) {
            if (in == null) {
                throw new IllegalStateException("No file " + file);
            }
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read " + file, e);
        }
    }
}
