package com.rechain.dao.voting.overview.myvotes;

import com.rechain.dao.test.fake.HttpStub;
import com.sun.net.httpserver.HttpExchange;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/** A proposal-service that knows only titles and authors. A title is "Title of" and the id. */
public final class TitleServiceResource implements QuarkusTestResourceLifecycleManager {
    /** The author of all proposals. */
    public static final String AUTHOR = "0198f6a2-7c00-7000-8000-00000000a001";

    private HttpStub http;

    @Override
    public Map<String, String> start() {
        http = HttpStub.start(TitleServiceResource::answer);
        return Map.of("DAO_PROPOSAL_SERVICE_URL", http.url());
    }

    @Override
    public void stop() {
        if (http != null) {
            http.close();
        }
    }

    private static void answer(HttpExchange exchange) throws IOException {
        if (!exchange.getRequestURI().getPath().equals("/internal/v1/proposals/titles")) {
            HttpStub.answer(exchange, 404, "application/problem+json", "{\"code\":\"not-found\"}");
            return;
        }
        String titles =
                Arrays.stream(exchange.getRequestURI().getQuery().split("&", -1))
                        .map(parameter -> parameter.replace("id=", ""))
                        .map("\"%1$s\":\"Title of %1$s\""::formatted)
                        .collect(Collectors.joining(","));
        String authors = titles.replaceAll("Title of [\\w-]+", AUTHOR);
        HttpStub.answer(
                exchange,
                200,
                "application/json",
                "{\"titles\":{%s},\"authors\":{%s}}".formatted(titles, authors));
    }
}
