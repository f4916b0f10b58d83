package com.rechain.dao.notification.mail.phrase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.test.folder.DaoRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class PhrasesTest {
    private static final Pattern PLACE = Pattern.compile("\\{\\w+}");
    private static final Pattern INFORMAL =
            Pattern.compile("(?iU)\\b(du|dich|dir|dein(e[mnrs]?|s)?|euch|euer|eure[mnrs]?)\\b");

    private final Phrases phrases = new Phrases();

    @ParameterizedTest
    @EnumSource
    void everyLanguageHasTheSameTextsWithTheSamePlaces(Language language) {
        Properties english = phrases.of(Language.EN);
        Properties texts = phrases.of(language);

        assertThat(texts.stringPropertyNames()).isEqualTo(english.stringPropertyNames());
        for (String key : english.stringPropertyNames()) {
            assertThat(places(texts.getProperty(key)))
                    .as(key)
                    .isEqualTo(places(english.getProperty(key)));
            assertThat(texts.getProperty(key)).as(key).isNotBlank();
        }
    }

    @Test
    void germanAddressesPeopleAsSie() {
        Properties texts = phrases.of(Language.DE);

        for (String key : texts.stringPropertyNames()) {
            assertThat(texts.getProperty(key)).as(key).doesNotContainPattern(INFORMAL);
        }
    }

    @Test
    void valuesArePutInTheirPlacesAsTheyAre() {
        String text =
                phrases.text(
                        Language.EN,
                        "news.INVITED.text",
                        Map.of("actor", "$1 \\ {space}", "space", "Harbour"));

        assertThat(text).isEqualTo("$1 \\ {space} invites you to join.");
    }

    @Test
    void aValueOfTheOtherDirectionIsKeptTogether() {
        Map<String, String> arabicName = Map.of("space", "الميناء");

        assertThat(phrases.text(Language.EN, "news.INVITED.title", arabicName))
                .isEqualTo("Invitation to \u2068الميناء\u2069");
        assertThat(phrases.text(Language.AR, "news.INVITED.title", Map.of("space", "Harbour")))
                .endsWith("\u2068Harbour\u2069");
        assertThat(phrases.text(Language.EN, "news.INVITED.title", Map.of("space", "Harbour")))
                .isEqualTo("Invitation to Harbour");
    }

    @Test
    void everyCauseOfAFailedVoteIsTranslated() throws IOException {
        String source =
                Files.readString(
                        DaoRoot.path()
                                .resolve("proposal-service/src/main/java/com/rechain/dao/proposal")
                                .resolve("proposal/lifecycle/voting/SecretVoteEventHandler.java"));

        assertThat(
                        Pattern.compile("->\\s+\"([^\"]+)\";")
                                .matcher(source)
                                .results()
                                .map(found -> found.group(1)))
                .isNotEmpty()
                .allSatisfy(reason -> assertThat(phrases.failure(Language.DE, reason)).isPresent());
        assertThat(phrases.failure(Language.DE, "A moderator's words.")).isEmpty();
    }

    @Test
    void aMissingTextIsAnError() {
        assertThatThrownBy(() -> phrases.text(Language.DE, "no.such.text"))
                .hasMessageContaining("no.such.text");
    }

    @ParameterizedTest
    @CsvSource({"de-AT, DE", "fr, FR", "ar_EG, AR", "pt-BR, EN", "nonsense!, EN"})
    void aLocaleLeadsToItsLanguage(String locale, Language expected) {
        assertThat(Language.of(locale)).isEqualTo(expected);
    }

    private static Set<String> places(String text) {
        return PLACE.matcher(text)
                .results()
                .map(place -> place.group())
                .collect(Collectors.toSet());
    }
}
