package com.rechain.dao.user.identity.personaldata;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.user.identity.account.lookup.AccountStatus;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.shared.text.TextLanguages;
import java.time.Instant;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArchiveReadmeTest {
    private static final Instant NOW = Instant.parse("2026-12-24T18:00:00.123456Z");

    @Test
    void everyLanguageExplainsEveryFile() {
        assertThat(TextLanguages.ALL).hasSize(5);
        for (Locale language : TextLanguages.ALL) {
            String text = ArchiveReadme.of(account(language.toLanguageTag()), null, NOW);

            assertThat(text)
                    .as("%s", language)
                    .contains("@ada", "2026-12-24T18:00:00Z", "account.json")
                    .doesNotContain("{");
            for (RemoteDataFile part : RemoteDataFile.values()) {
                assertThat(text).as("%s", language).contains(part.file());
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            nullValues = "none",
            value = {
                "de-CH, fr,   Die Daten",
                "none,  fr,   Les données",
                "none,  none, The data",
                "none,  ;;q=, The data",
                "pt,    de,   The data"
            })
    void theLanguageOfTheAccountComesBeforeThatOfTheBrowser(
            @Nullable String locale, @Nullable String acceptLanguage, String beginning) {
        assertThat(ArchiveReadme.of(account(locale), acceptLanguage, NOW)).startsWith(beginning);
    }

    private static AccountView account(@Nullable String locale) {
        return new AccountView(
                new UUID(0, 1),
                "ada",
                "Ada Lovelace",
                "ada@example.org",
                null,
                locale,
                null,
                null,
                AccountStatus.ACTIVE,
                NOW,
                NOW,
                null,
                null,
                null,
                0);
    }
}
