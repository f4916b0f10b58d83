package com.rechain.dao.gateway.content.cache;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.gateway.support.Configs;
import io.vertx.core.MultiMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ResponseLifetimeTest {
    private static final CacheConfig CONFIG =
            Configs.read(
                    CacheConfig.class,
                    Map.of(
                            "dao.gateway.cache.longest-stale", "PT30S",
                            "dao.gateway.cache.longest-fresh", "PT60S"));

    @Test
    void theLifetimeOfPublicResponsesOfTheServices() {
        ResponseLifetime freshness =
                ResponseLifetime.of(
                        200,
                        cacheControl(
                                "public, max-age=1, stale-while-revalidate=30, stale-if-error=300"),
                        CONFIG);

        assertThat(freshness).isEqualTo(new ResponseLifetime(0, 1_000, 31_000, 301_000));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "public, max-age=5|5000",
                "max-age=5 , PUBLIC|5000",
                "public, max-age=5, s-maxage=2|2000",
                "public, s-maxage=\"3\"|3000",
                "public, s-maxage=2, s-maxage=9|2000",
                "public, s-maxage=99999999999999999999|60000",
                "public, max-age=3600|60000",
                "public, max-age=31536000, immutable|31536000000"
            })
    void howLongItIsFresh(String cacheControl, long fresh) {
        ResponseLifetime freshness = ResponseLifetime.of(200, cacheControl(cacheControl), CONFIG);

        assertThat(freshness).isNotNull();
        assertThat(freshness.fresh()).isEqualTo(fresh);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "max-age=60",
                "s-maxage=60",
                "public",
                "public, max-age=0",
                "public, s-maxage=0",
                "public, s-maxage=-1",
                "public, s-maxage=one",
                "public, max-age=60, private",
                "public, max-age=60, no-store",
                "public, max-age=60, no-cache",
                "public, max-age=60, no-cache=\"x\"",
                "publicity, max-age=60"
            })
    void whatIsNotStored(String cacheControl) {
        assertThat(ResponseLifetime.of(200, cacheControl(cacheControl), CONFIG)).isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "max-age=1, must-revalidate",
                "max-age=1, proxy-revalidate",
                "max-age=0, s-maxage=1"
            })
    void mustRevalidateForbidsStaleResponses(String life) {
        ResponseLifetime freshness =
                ResponseLifetime.of(
                        200,
                        cacheControl("public, stale-while-revalidate=9, stale-if-error=9, " + life),
                        CONFIG);

        assertThat(freshness).isEqualTo(new ResponseLifetime(0, 1_000, 1_000, 1_000));
    }

    @Test
    void a404IsStoredOnlyBriefly() {
        MultiMap headers = cacheControl("public, s-maxage=60, stale-while-revalidate=60");

        assertThat(ResponseLifetime.of(404, headers, CONFIG))
                .isEqualTo(new ResponseLifetime(0, 1_000, 1_000, 1_000));
        assertThat(ResponseLifetime.of(404, cacheControl("no-store"), CONFIG)).isNull();
    }

    @ParameterizedTest
    @ValueSource(ints = {201, 204, 206, 301, 302, 400, 401, 403, 429, 500, 503})
    void otherStatusesAreNotStored(int status) {
        assertThat(ResponseLifetime.of(status, cacheControl("public, s-maxage=60"), CONFIG))
                .isNull();
    }

    @Test
    void aResponseWithACookieIsNotStored() {
        MultiMap headers = cacheControl("public, s-maxage=60").add("Set-Cookie", "a=b");

        assertThat(ResponseLifetime.of(200, headers, CONFIG)).isNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Accept-Encoding|true",
                "Authorization, Freshness-Token|true",
                "authorization, ACCEPT-ENCODING|true",
                "*|false",
                "Accept|false",
                "Accept-Encoding, User-Agent|false"
            })
    void aResponseMayVaryOnlyByThePartsOfTheKey(String vary, boolean stored) {
        MultiMap headers = cacheControl("public, s-maxage=60").add("Vary", vary);

        assertThat(ResponseLifetime.of(200, headers, CONFIG) != null).isEqualTo(stored);
    }

    @Test
    void theAgeOnArrivalReducesTheLifetime() {
        MultiMap headers = cacheControl("public, s-maxage=10");

        assertThat(ResponseLifetime.of(200, headers.set("Age", "4"), CONFIG).age())
                .isEqualTo(4_000);
        assertThat(ResponseLifetime.of(200, headers.set("Age", "10"), CONFIG)).isNull();
    }

    @Test
    void theAgeCountsFromTheCreation() {
        ResponseLifetime freshness = new ResponseLifetime(2_000, 5_000, 7_000, 9_000);
        CachedResponse response = new CachedResponse(TestResponses.content("x"), freshness, 0, 0);

        assertThat(response.age(seconds(1.5))).isEqualTo(3);
        assertThat(response.isFresh(seconds(2.9))).isTrue();
        assertThat(response.isFresh(seconds(3))).isFalse();
        assertThat(response.isUsableWhileFetching(seconds(4.9))).isTrue();
        assertThat(response.isUsableWhileFetching(seconds(5))).isFalse();
        assertThat(response.secondsStale(seconds(4.5))).isEqualTo(2);
        assertThat(response.isUsableOnError(seconds(6.9))).isTrue();
        assertThat(response.isUsableOnError(seconds(7))).isFalse();
        assertThat(response.lifeNanos()).isEqualTo(seconds(7));
    }

    private static long seconds(double number) {
        return (long) (number * 1e9);
    }

    private static MultiMap cacheControl(String value) {
        return MultiMap.caseInsensitiveMultiMap().add("Cache-Control", value);
    }
}
