package com.rechain.dao.voting.token.holder;

import com.rechain.dao.platform.domain.token.TokenReadingsApi;
import com.rechain.dao.platform.domain.token.TokenReadingsApi.BalanceQuestion;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.util.Optional;
import org.eclipse.microprofile.faulttolerance.Bulkhead;
import org.eclipse.microprofile.faulttolerance.Fallback;
import org.eclipse.microprofile.faulttolerance.Timeout;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/** Fetches a wallet's balance from user-service's stored snapshot, without calling a node. */
@ApplicationScoped
public class BalanceClient {
    private final TokenReadingsApi readings;

    BalanceClient(@RestClient TokenReadingsApi readings) {
        this.readings = readings;
    }

    /** The balance; empty after a failure, which must never look like a balance of 0. */
    @Timeout(2_000)
    @Bulkhead(16)
    @Fallback(fallbackMethod = "unknown")
    public Optional<BigInteger> balance(BalanceQuestion question) {
        return Optional.of(new BigInteger(readings.balance(question).balance()));
    }

    Optional<BigInteger> unknown(BalanceQuestion question, Throwable cause) {
        return Optional.empty();
    }
}
