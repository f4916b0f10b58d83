package com.rechain.dao.platform.runtime.production;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PublicUrlTest {
    @ParameterizedTest
    @CsvSource({
        "https://vote.example.org, false",
        "https://vote.example.org:8443/, false",
        "http://localhost.example.org, false",
        "http://localhost:8080, true",
        "http://127.0.0.1:8080/, true",
        "http://[::1], true"
    })
    void anOriginIsAccepted(String url, boolean isLocal) {
        assertThat(PublicUrl.problem(url)).isEmpty();
        assertThat(PublicUrl.isLocal(url)).isEqualTo(isLocal);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://example.org/vote",
                "https://example.org/vote/",
                "https://example.org//",
                "https://example.org?a=b",
                "https://example.org/#top",
                "https://ada:secret@example.org",
                "https://example.org ",
                "https://",
                "example.org"
            })
    void anythingElseIsRefusedWithReasonAndRemedy(String url) {
        assertThat(PublicUrl.problem(url).orElseThrow())
                .contains("DAO_PUBLIC_URL", "only at the root of a host", "a host name of its own")
                .doesNotContain("secret");
    }
}
