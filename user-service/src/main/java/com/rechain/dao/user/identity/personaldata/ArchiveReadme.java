package com.rechain.dao.user.identity.personaldata;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.user.identity.account.lookup.AccountView;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The README in the ZIP file of a user's personal data, in the user's language. */
final class ArchiveReadme {
    private static final Locale DEFAULT = Locale.ENGLISH;
    private static final Map<Locale, String> TEXTS =
            List.of(DEFAULT, Locale.GERMAN, Locale.FRENCH, Locale.of("es"), Locale.of("ar"))
                    .stream()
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
        return text(wanted)
                .replace("{time}", now.truncatedTo(ChronoUnit.SECONDS).toString())
                .replace("{handle}", account.handle());
    }

    /** The languages that have a text, for tests. */
    static Set<Locale> languages() {
        return TEXTS.keySet();
    }

    private static String text(@Nullable String wanted) {
        Locale best = null;
        if (wanted != null && !wanted.isBlank()) {
            try {
                best = Locale.lookup(Locale.LanguageRange.parse(wanted), TEXTS.keySet());
            } catch (IllegalArgumentException _) {
                // The header is malformed, so use the default language.
            }
        }
        return Objects.requireNonNull(TEXTS.get(best == null ? DEFAULT : best));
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
