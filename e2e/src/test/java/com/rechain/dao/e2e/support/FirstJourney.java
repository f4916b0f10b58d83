package com.rechain.dao.e2e.support;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Registers, proposes and votes as soon as the platform is ready. Requests that are refused for now
 * are sent again; any other failure is reported.
 */
final class FirstJourney {
    private final SignedIn newcomer;

    private FirstJourney(SignedIn newcomer) {
        this.newcomer = newcomer;
    }

    /**
     * The failure, or empty if everything worked.
     *
     * @param voting instances of voting-service, of which each gets a first ballot
     */
    static Optional<String> on(URI platform, List<URI> voting) {
        try {
            ApiClient anyone = ApiClient.of(platform).withAttempts(Platform.ATTEMPTS);
            new FirstJourney(SignedIn.register(anyone, Community.freshHandle(), Community.PASSWORD))
                    .decide(voting);
            return Optional.empty();
        } catch (IllegalStateException | UncheckedIOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void decide(List<URI> voting) {
        String space = post("/api/v1/spaces", Map.of("slug", newcomer.handle(), "name", "A space"));
        String proposal =
                "/api/v1/proposals/"
                        + post(
                                "/api/v1/proposals",
                                Map.of(
                                        "spaceId",
                                        space,
                                        "title",
                                        "Is the platform ready?",
                                        "body",
                                        "The first requests after the start show whether every service works.",
                                        "system",
                                        "basic",
                                        "endsAt",
                                        Instant.now().plus(Duration.ofHours(1)).toString()));
        newcomer.api().post(proposal + "/publish", Map.of()).orFail();
        Waiting.until(
                () -> newcomer.api().get(proposal).orFail(),
                reply -> reply.text("state").equals("ACTIVE"));
        newcomer.api().put(proposal + "/ballot", Map.of("choice", Vote.FOR)).orFail();
        for (URI instance : voting) {
            newcomer.api()
                    .at(instance)
                    .put(proposal + "/ballot", Map.of("choice", Vote.AGAINST))
                    .orFail();
            newcomer.api()
                    .at(instance)
                    .put(proposal + "/ballot", Map.of("choice", Vote.FOR))
                    .orFail();
        }
    }

    private String post(String path, Map<String, Object> body) {
        Reply made = newcomer.api().post(path, body).orFail();
        return made.text("id");
    }
}
