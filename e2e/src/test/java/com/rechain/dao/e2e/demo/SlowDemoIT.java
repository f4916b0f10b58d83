package com.rechain.dao.e2e.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.demo.DemoData;
import com.rechain.dao.devstack.demo.DemoScript;
import com.rechain.dao.devstack.port.TcpProxy;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Platform;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Creates the demo data while every request takes at least half a second longer. */
class SlowDemoIT {
    private static final int VOTERS = 8;

    @Test
    void aVoteThatIsClosedHasAllItsBallots() throws IOException {
        String slug = Community.freshHandle();

        // The proxy delays both directions.
        try (TcpProxy proxy = TcpProxy.to(Platform.url().getPort(), Duration.ofMillis(250))) {
            URI slow = URI.create("http://127.0.0.1:" + proxy.port());
            new DemoData(script(slug), slow, Clock.systemUTC()).create();
        }

        ApiClient anyone = Platform.anyone();
        String id = anyone.get("/api/v1/spaces/" + slug).orFail().text("id");
        JsonNode proposals =
                anyone.get("/api/v1/proposals?spaceId=" + id).orFail().json().path("items");
        assertThat(proposals).hasSize(1);
        String path = "/api/v1/proposals/" + proposals.path(0).path("id").asText();
        assertThat(anyone.get(path + "/result").orFail().json().at("/result").isObject()).isTrue();
        assertThat(anyone.get(path + "/tally").orFail().json().path("ballots").asInt())
                .isEqualTo(VOTERS);
    }

    private static DemoScript script(String slug) {
        List<String> voters = Stream.generate(Community::freshHandle).limit(VOTERS).toList();
        return DemoScript.read(
                """
                {
                  "password": "%s",
                  "signIn": {"member": "", "admin": "", "operator": ""},
                  "people": [%s],
                  "spaces": [{
                    "founding": {"slug": "%s", "name": "A slow harbour"},
                    "members": [
                      {"role": "OWNER", "weight": "1", "handles": ["%s"]},
                      {"role": "MEMBER", "weight": "1", "handles": ["%s"]}
                    ],
                    "proposals": [{
                      "author": "%s",
                      "title": "Move the market to Sundays",
                      "body": ["A body of at least fifty characters, as the limits ask for it."],
                      "system": "basic",
                      "lasts": "PT1S",
                      "ballots": [{"choice": 1, "count": %d}],
                      "outcome": "SUCCEEDED"
                    }]
                  }]
                }
                """
                        .formatted(
                                Community.PASSWORD,
                                voters.stream()
                                        .map(
                                                "{\"handle\": \"%1$s\", \"displayName\": \"%1$s\"}"
                                                        ::formatted)
                                        .collect(Collectors.joining(", ")),
                                slug,
                                voters.getFirst(),
                                String.join("\", \"", voters.subList(1, VOTERS)),
                                voters.getFirst(),
                                VOTERS));
    }
}
