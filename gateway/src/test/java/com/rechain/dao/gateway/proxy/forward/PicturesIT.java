package com.rechain.dao.gateway.proxy.forward;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.gateway.support.GatewayUnderTest;
import com.rechain.dao.gateway.support.ScriptedService;
import com.rechain.dao.gateway.support.ScriptedService.Received;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PicturesIT {
    private static final String FOR_A_YEAR = "public, max-age=31536000, s-maxage=86400, immutable";

    private final ScriptedService service =
            ScriptedService.handling(request ->
                    request.response()
                            .putHeader("Cache-Control", FOR_A_YEAR)
                            .putHeader("Content-Security-Policy", "default-src 'none'; sandbox")
                            .putHeader("Vary", "Accept")
                            .end("picture"));
    private final GatewayUnderTest gateway =
            GatewayUnderTest.builder().medias(service).set("cache.enabled", "true").start();

    @AfterEach
    void stop() {
        gateway.close();
        service.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/images/abc", "/files/abc?until=1&signature=b"})
    void theGatewayKeepsNoPictures(String path) throws Exception {
        gateway.get(path, "Accept", "image/webp,*/*");
        gateway.get(path, "Accept", "*/*");

        assertThat(service.received())
                .extracting(request -> request.header("Accept"))
                .containsExactly("image/webp,*/*", "*/*");
    }

    @Test
    void browsersGetTheHeadersOfTheService() throws Exception {
        HttpResponse<String> picture = gateway.get("/images/abc", "Cookie", "a=b");

        assertThat(picture.headers().allValues("Cache-Control")).containsExactly(FOR_A_YEAR);
        assertThat(picture.headers().allValues("Content-Security-Policy"))
                .containsExactly("default-src 'none'; sandbox");
        assertThat(picture.headers().firstValue("Vary")).hasValue("Accept");
        assertThat(picture.headers().firstValue("X-Content-Type-Options")).hasValue("nosniff");
    }

    @Test
    void aPartOfAFileCanBeRequested() throws Exception {
        service.respondWith(request ->
                request.response()
                        .setStatusCode(206)
                        .putHeader("Content-Range", "bytes 2-3/9")
                        .end("ct"));

        HttpResponse<String> part =
                gateway.get("/files/abc", "Range", "bytes=2-3", "If-Range", "\"e\"");

        Received received = service.received().getFirst();
        assertThat(received.header("Range")).isEqualTo("bytes=2-3");
        assertThat(received.header("If-Range")).isEqualTo("\"e\"");
        assertThat(part.statusCode()).isEqualTo(206);
        assertThat(part.headers().firstValue("Content-Range")).hasValue("bytes 2-3/9");
        assertThat(part.body()).isEqualTo("ct");
    }
}
