package com.rechain.dao.gateway.content.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.gateway.request.http.LocalPage;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GatewayPagesTest {
    private static final byte[] CONTENT = {1};
    private static final LocalPage START = _ -> {};
    private static final LocalPage DOCS = _ -> {};

    private final WebApp app =
            WebApp.of(Map.of("/index.html", CONTENT, "/assets/a.js", CONTENT, "/x.js.br", CONTENT));
    private final GatewayPages pages = new GatewayPages(Map.of("/", START, "/docs", DOCS), app);

    @ParameterizedTest
    @ValueSource(strings = {"/", "/spaces", "/p/1", "/v1.2/notes", "/apiary"})
    void browsersGetTheAppWhereItCanHaveAPage(String path) {
        assertThat(pages.find(path, true)).isSameAs(app.document());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/assets/gone.js", "/favicon.ico", "/api/v1/nothing", "/x.js.br"})
    void othersAreMissingForBrowsersToo(String path) {
        assertThat(pages.find(path, true)).isNull();
    }

    @Test
    void programsGetThePagesThatWereMadeForThem() {
        assertThat(pages.find("/", false)).isSameAs(START);
        assertThat(pages.find("/spaces", false)).isNull();
        assertThat(pages.find("/docs", false)).isSameAs(DOCS);
        assertThat(pages.find("/docs", true)).isSameAs(DOCS);
    }

    @Test
    void everyoneGetsTheFiles() {
        assertThat(pages.find("/assets/a.js", false))
                .isNotNull()
                .isSameAs(app.file("/assets/a.js"));
    }

    @Test
    void anAppWithoutItsDocumentIsBroken() {
        Map<String, byte[]> files = Map.of("/assets/a.js", CONTENT);

        assertThatThrownBy(() -> WebApp.of(files)).hasMessageContaining("/index.html");
    }
}
