package com.rechain.dao.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.http.StrictSharedCache.Use;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CachingTest {
    @ParameterizedTest
    @CsvSource({
        "0, FRESH",
        "1, WHILE_ASKING",
        "30, WHILE_ASKING",
        "31, ON_ERROR",
        "300, ON_ERROR",
        "301, NONE"
    })
    void aStrictCacheMayUseAPublicAnswerAsIntended(long seconds, Use use) {
        assertThat(StrictSharedCache.keeping(CacheControlValues.FOR_EVERYONE).after(seconds))
                .isEqualTo(use);
    }

    @Test
    void sMaxageForbidsOldAnswers() {
        StrictSharedCache cache =
                StrictSharedCache.keeping(
                        "public, max-age=0, s-maxage=1, stale-while-revalidate=30, stale-if-error=300");

        assertThat(cache.after(0)).isEqualTo(Use.FRESH);
        assertThat(cache.after(1)).isEqualTo(Use.NONE);
    }
}
