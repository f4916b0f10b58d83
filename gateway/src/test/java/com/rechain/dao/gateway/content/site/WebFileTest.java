package com.rechain.dao.gateway.content.site;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebFileTest {
    private static final byte[] PLAIN = {1, 1, 1};
    private static final byte[] BROTLI = {2};
    private static final byte[] GZIP = {3, 3};

    private final WebFile file = new WebFile("/assets/a.js", PLAIN, BROTLI, GZIP, "");

    @ParameterizedTest
    @CsvSource({
        "'gzip, deflate, br, zstd', br",
        "'gzip, deflate', gzip",
        "'br;q=0, gzip', gzip",
        "identity,",
        "'',",
        "'br, identity;q=0',",
    })
    void theSmallestCodingThatIsAcceptedWins(String accepted, String coding) {
        assertThat(file.variant(accepted).coding()).isEqualTo(coding);
    }

    @Test
    void aFileThatDoesNotShrinkIsSentAsItIs() {
        WebFile picture = new WebFile("/icons/a.png", PLAIN, null, null, "");

        assertThat(picture.variant("br, gzip").content()).isSameAs(PLAIN);
    }

    @Test
    void eachCodingHasItsOwnTag() {
        assertThat(file.variant("br").tag()).isNotEqualTo(file.variant("gzip").tag());
    }
}
