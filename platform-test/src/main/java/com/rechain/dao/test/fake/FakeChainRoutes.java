package com.rechain.dao.test.fake;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Predicate;

/** The routes of {@link FakeUserService} that read a chain. */
final class FakeChainRoutes {
    private final Deque<FakeToken> newestFirst = new ConcurrentLinkedDeque<>();

    FakeChainRoutes(FakeService service) {
        service.on(
                "POST /internal/v1/token-readings/entries",
                request -> byContract(request.json()).entries(request.json()));
        service.on(
                "POST /internal/v1/token-readings/balance",
                request -> byContract(request.json()).balance(request.json()));
        service.on(
                "POST /internal/v1/wallet-signatures",
                request -> byWallet(request.json()).checkSignature(request.json()));
    }

    FakeToken add() {
        FakeToken token = new FakeToken();
        newestFirst.addFirst(token);
        return token;
    }

    private FakeToken byContract(JsonNode question) {
        return first(token -> token.contract().equals(question.at("/token/contract").asText()));
    }

    private FakeToken byWallet(JsonNode question) {
        return first(token -> token.knows(question.path("address").asText()));
    }

    private FakeToken first(Predicate<FakeToken> test) {
        return newestFirst.stream().filter(test).findFirst().orElseGet(FakeToken::new);
    }
}
