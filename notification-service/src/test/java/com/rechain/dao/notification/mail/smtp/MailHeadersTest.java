package com.rechain.dao.notification.mail.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MailHeadersTest {
    @ParameterizedTest
    @CsvSource({
        "dao@example.org, Hafen eG, \"Hafen eG\" <dao@example.org>",
        "<dao@example.org>, Hafen eG, \"Hafen eG\" <dao@example.org>",
        "Votes <dao@example.org>, Hafen eG, \"Votes\" <dao@example.org>",
        "\"Votes\" <dao@example.org>, Hafen eG, \"Votes\" <dao@example.org>",
        "dao@example.org, '', dao@example.org",
    })
    void aSenderWithoutANameGetsThatOfThePlatform(String from, String platform, String field) {
        assertThat(MailHeaders.of(MailHeaders.address(from), MailHeaders.name(from, platform), ""))
                .isEqualTo(field);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Müller, Söhne & Co. (Nord)",
                "Coop: North, Inc.",
                "تعاونية الميناء للإسكان والخدمات المشتركة في المدينة"
            })
    void mailProgramsReadTheNameAsItWasWritten(String name) throws AddressException {
        String field = MailHeaders.of("dao@example.org", name, "");

        assertThat(field).matches("\\p{ASCII}+");
        assertThat(field.split(" "))
                .filteredOn(word -> word.startsWith("=?"))
                .allMatch(word -> word.length() <= 75);
        InternetAddress read = new InternetAddress(field);
        assertThat(read.getAddress()).isEqualTo("dao@example.org");
        assertThat(read.getPersonal()).isEqualTo(name);
    }

    @Test
    void aNameCannotAddAnotherFieldOrAddress() {
        assertThat(MailHeaders.of("dao@example.org", "Coop", "A\r\nBcc: <b@example.org> \"x\" via"))
                .isEqualTo("\"A Bcc: b@example.org x via Coop\" <dao@example.org>");
    }
}
