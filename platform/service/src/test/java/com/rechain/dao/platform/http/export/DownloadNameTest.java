package com.rechain.dao.platform.http.export;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DownloadNameTest {
    private static final String PLAIN = "attachment; filename=\"result-7.csv\"";

    @Test
    void aTitleIsEncodedAndCannotLeaveItsPlace() {
        assertThat(disposition("../Tür \"A\"\r\nX: 1+1; 5% \u202Eexe."))
                .isEqualTo(
                        PLAIN
                                + "; filename*=UTF-8''result-..%20T%C3%BCr%20A%20X%201%2B1%3B%205%25%20exe.csv");
    }

    @Test
    void aLongTitleIsCutBetweenCharacters() {
        assertThat(disposition("🌍".repeat(200)))
                .endsWith("''result-" + "%F0%9F%8C%8D".repeat(55) + ".csv");
    }

    @Test
    void aTitleOfWhichNothingIsLeftIsLeftOut() {
        assertThat(disposition("???...")).isEqualTo(PLAIN);
    }

    @Test
    void plainNamesStayReadable() {
        assertThat(DownloadName.header("plan-2.pdf"))
                .isEqualTo("attachment; filename*=UTF-8''plan-2.pdf");
    }

    @Test
    void otherCharactersAreEncoded() {
        assertThat(DownloadName.header("Übersicht 1.pdf"))
                .isEqualTo("attachment; filename*=UTF-8''%C3%9Cbersicht%201.pdf");
    }

    @Test
    void aNameCannotAddToTheHeader() {
        assertThat(DownloadName.header("a\";\r\nSet-Cookie: x=1'%.pdf"))
                .isEqualTo(
                        "attachment; filename*=UTF-8''a%22%3B%0D%0ASet-Cookie%3A%20x%3D1%27%25.pdf");
    }

    private static String disposition(String title) {
        return new DownloadName("result", "7", title).disposition("csv");
    }
}
