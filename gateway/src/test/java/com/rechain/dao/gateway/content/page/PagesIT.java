package com.rechain.dao.gateway.content.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.gateway.support.GatewayUnderTest;
import com.rechain.dao.gateway.support.ScriptedService;
import com.rechain.dao.gateway.support.Tokens;
import com.rechain.dao.platform.lease.PagePartCacheRules;
import io.vertx.core.http.HttpServerRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a page is put together, and what becomes of it if a part fails. */
class PagesIT {
    private static final String ID = UUID.randomUUID().toString();
    private static final String SPACE = UUID.randomUUID().toString();
    private static final String ADA = UUID.randomUUID().toString();
    private static final String PAGE = "/api/v1/pages/proposals/" + ID;
    private static final String PROPOSAL = "/api/v1/proposals/" + ID;
    private static final String COMMENTS = PROPOSAL + "/comments?limit=50";
    private static final String SILENT = "";

    private final String token = "Bearer " + Tokens.TRUSTED.good();
    private final Map<String, String> answers = new ConcurrentHashMap<>();

    @AutoClose private final ScriptedService service = ScriptedService.handling(this::answer);

    @AutoClose
    private final GatewayUnderTest gateway =
            GatewayUnderTest.builder()
                    .users(service)
                    .proposals(service)
                    .votings(service)
                    .set("cache.enabled", "true")
                    .set("resilience.max-requests", "10")
                    .start();

    @BeforeEach
    void aProposal() {
        await().until(gateway.gateway()::hasKeys);
        answers.put(
                PROPOSAL,
                "{\"spaceId\":\"%s\",\"state\":\"ACTIVE\",\"authorId\":\"%s\",\"actions\":[{\"authorId\":\"x&y\"}]}"
                        .formatted(SPACE, ADA));
        answers.put("/api/v1/spaces/" + SPACE + "/overview", "{\"membership\":null}");
        answers.put(COMMENTS, "{\"items\":[]}");
        answers.put("/api/v1/users?id=" + ADA, "{\"items\":[{\"id\":\"%s\"}]}".formatted(ADA));
    }

    @Test
    void aPageHasTheAnswersOfItsPartsWhichAreAskedWithTheTokenAlone() throws Exception {
        HttpResponse<String> page = gateway.get(PAGE, "Authorization", token, "Cookie", "a=b");

        assertThat(page.body())
                .isEqualTo(
                        "{\"overview\":{\"membership\":null},\"proposal\":%s,\"comments\":{\"items\":[]},\"people\":{\"items\":[{\"id\":\"%s\"}]},\"missing\":[]}",
                        answers.get(PROPOSAL), ADA);
        assertThat(page.headers().firstValue("Cache-Control")).hasValue("private, no-cache");
        assertThat(page.headers().firstValue(PagePartCacheRules.HEADER)).isEmpty();
        assertThat(service.received())
                .hasSize(4)
                .allMatch(part -> token.equals(part.header("Authorization")))
                .allMatch(part -> part.header("Cookie") == null);
    }

    @Test
    void withoutALeaseEveryPageAsksTheServices() throws Exception {
        gateway.get(PAGE, "Authorization", token);
        gateway.get(PAGE, "Authorization", token);

        assertThat(service.received()).hasSize(8);
    }

    @Test
    void theErrorOfTheMainPartIsThatOfThePage() throws Exception {
        answers.remove(PROPOSAL);

        HttpResponse<String> page = gateway.get(PAGE, "Authorization", token);

        assertThat(page.statusCode()).isEqualTo(404);
        assertThat(page.body()).isEqualTo("nothing at " + PROPOSAL);
        assertThat(service.received()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {SILENT, "{broken"})
    void otherPartsThatFailAreNamed(String comments) throws Exception {
        answers.put(COMMENTS, comments);

        HttpResponse<String> page = gateway.get(PAGE + "?unread=true", "Authorization", token);

        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(page.body()).endsWith("\"missing\":[\"unread\",\"comments\"]}");
    }

    @Test
    void thePartsThatMemoryNeedsAreAskedForWhileOtherReadsAreRefused() throws Exception {
        for (int i = 0; i < 8; i++) {
            answers.put("/api/v1/users/slow" + i, SILENT);
            var _ =
                    gateway.http()
                            .sendAsync(
                                    gateway.request("/api/v1/users/slow" + i).build(),
                                    BodyHandlers.discarding());
        }
        await().until(() -> service.received().size() == 8);

        assertThat(gateway.get("/api/v1/users/ada").statusCode()).isEqualTo(503);
        assertThat(gateway.get(PAGE, "Authorization", token).body()).endsWith("\"missing\":[]}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "proposals/1",
                "spaces/a%3Fb",
                "spaces/a&b",
                "spaces/a.b",
                "spaces",
                "start?unread=1",
                "start?x=y"
            })
    void aMalformedAddressReachesNoService(String path) throws Exception {
        assertThat(gateway.get("/api/v1/pages/" + path, "Authorization", token).statusCode())
                .isIn(400, 404);
        assertThat(service.received()).isEmpty();
    }

    @Test
    void guestsGetNoPage() throws Exception {
        assertThat(gateway.get(PAGE).statusCode()).isEqualTo(401);
        assertThat(gateway.get(PAGE, "Authorization", "Bearer old").statusCode()).isEqualTo(401);
        assertThat(service.received()).isEmpty();
    }

    @Test
    void aCallerCannotAskForAPart() throws Exception {
        gateway.get(PROPOSAL, "Authorization", token, PagePartCacheRules.HEADER, "true");

        assertThat(service.received().getFirst().header(PagePartCacheRules.HEADER)).isNull();
    }

    private void answer(HttpServerRequest request) {
        String body = answers.get(request.uri());
        if (body == null) {
            request.response().setStatusCode(404).end("nothing at " + request.uri());
        } else if (!body.equals(SILENT)) {
            request.response().putHeader(PagePartCacheRules.HEADER, "anyone 60000 true").end(body);
        }
    }
}
