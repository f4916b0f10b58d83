package com.rechain.dao.notification.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChatUrlMaskTest {
    private static final String URL = "https://chat.example/services/T1/B1/" + FakeChat.SECRET;

    @ParameterizedTest
    @CsvSource({
        URL + ", https://chat.example/***wxyz",
        "https://chat.example:8443/short, https://chat.example:8443/***",
        "https://chat.example?key=a/b, https://chat.example/***"
    })
    void showsTheEndOnlyOfALongSecret(String url, String masked) {
        assertThat(ChatUrlMask.masked(url)).isEqualTo(masked);
    }

    @ParameterizedTest
    @CsvSource({
        "HTTP 404 no_service, HTTP 404 no_service",
        "HTTP 400 cut and encoded: B1%2Fmade-up-secr, HTTP 400"
    })
    void dropsAResponseThatQuotesAPartOfTheSecret(String detail, String kept) {
        assertThat(ChatUrlMask.withoutSecret(detail, URL)).isEqualTo(kept);
    }
}
