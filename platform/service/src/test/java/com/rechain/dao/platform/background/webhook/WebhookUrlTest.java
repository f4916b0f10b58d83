package com.rechain.dao.platform.background.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.problem.FieldError;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WebhookUrlTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://example.org",
                "https://example.org:8443/hook?key=1",
                "http://localhost:9/hook"
            })
    void usualUrlsAreValid(String url) {
        assertThat(WebhookUrl.check("url", url, "localhost"::equals)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "http://example.org, https",
        "ftp://localhost/x, https",
        "https://me@example.org, url",
        "https://example.org/#part, url",
        "https://example.org:70000, url",
        "/hook, url",
        "not a url, url"
    })
    void othersBreakARule(String url, String rule) {
        assertThat(WebhookUrl.check("url", url, "localhost"::equals))
                .map(FieldError::rule)
                .contains(rule);
    }
}
