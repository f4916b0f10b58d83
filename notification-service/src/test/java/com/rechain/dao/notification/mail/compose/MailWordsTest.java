package com.rechain.dao.notification.mail.compose;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.mail.render.RenderedMail;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The five most sent mails stay short, and say what their reader needs. */
class MailWordsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "VOTE_OPENED | 32 | until Thursday, December 24, 6:00",
                "VOTE_ENDS_SOON | 33 | Do not forward",
                "RESULT | 31 | 75% in favour",
                "BALLOT | 45 | Sign out everywhere",
                "INVITATION | 30 | Olga Berg"
            })
    void aMailHasFewWords(String kind, int words, String needed) throws IOException {
        String shown =
                new SampleMails(Language.EN)
                        .of(kind)
                        .html()
                        .replaceAll("(?s)<head>.*</head>|<[^>]*>", " ");

        assertThat(Stream.of(shown.split("\\s+")).filter(word -> word.matches(".*[\\p{L}\\d].*")))
                .hasSize(words);
        assertThat(shown).contains(needed);
    }

    @ParameterizedTest
    @EnumSource
    void aWithdrawalNamesItsCandidateAndNeedsNoSignIn(Language language) throws IOException {
        for (String variant : List.of("WITHDRAWAL", "WITHDRAWAL_CHANGEABLE")) {
            RenderedMail mail = new SampleMails(language).of(variant);

            assertThat(mail.subject()).contains("Noor <b>");
            assertThat(mail.text())
                    .containsOnlyOnce("Noor <b>")
                    .containsOnlyOnce("https://dao.example/personal");
        }
    }

    @Test
    void aMailToASharedAddressSaysWhoseItIs() throws IOException {
        SampleMails mails = new SampleMails(Language.EN, true);

        assertThat(mails.of("VOTE_OPENED").text()).contains("Hello Ada Okafor");
        assertThat(mails.of("VOTE_OPENED").subject()).startsWith("Ada Okafor · ");
        assertThat(mails.of("BALLOT").text())
                .contains("Hello Ada Okafor", "Tell an admin")
                .doesNotContain("Sign out");
    }

    @Test
    void aMailToASharedAddressHasNoButtonThatNeedsASignIn() throws IOException {
        assertThat(new SampleMails(Language.EN).of("JOINED").text()).contains("Open the ");
        assertThat(new SampleMails(Language.EN, true).of("JOINED").text())
                .contains("Welcome")
                .doesNotContain("Open the ");
    }

    @Test
    void aWithdrawalOffersAChangeOnlyIfTheRulesDo() throws IOException {
        SampleMails mails = new SampleMails(Language.EN);

        assertThat(mails.of("WITHDRAWAL_CHANGEABLE").text())
                .contains("change your ballot until Thursday");
        assertThat(mails.of("WITHDRAWAL").text())
                .contains("See the election", "Do not forward")
                .doesNotContain("change", "Vote now");
    }

    @ParameterizedTest
    @EnumSource
    void aMailBeginsWithItsSpaceAndHasOneButtonThatNeedsNoSignIn(Language language)
            throws IOException {
        SampleMails mails = new SampleMails(language);

        for (String kind :
                List.of("VOTE_OPENED", "VOTE_ENDS_SOON", "RESULT", "BALLOT", "INVITATION")) {
            assertThat(mails.of(kind).text())
                    .startsWith(SampleMails.SPACE)
                    .containsOnlyOnce(SampleMails.SPACE)
                    .containsOnlyOnce("https://dao.example/personal");
        }
    }
}
