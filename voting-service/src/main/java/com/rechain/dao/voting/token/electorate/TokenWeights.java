package com.rechain.dao.voting.token.electorate;

import com.rechain.dao.platform.domain.token.ReadingIncompleteException;
import com.rechain.dao.platform.domain.token.SupplyMismatchException;
import com.rechain.dao.platform.domain.token.TokenReadingsApi;
import com.rechain.dao.platform.domain.token.TokenReadingsApi.EntriesQuestion;
import com.rechain.dao.platform.domain.token.TokenReadingsApi.HolderPage;
import com.rechain.dao.platform.domain.token.TooManyHoldersException;
import com.rechain.dao.platform.domain.token.WaitingFor;
import com.rechain.dao.platform.domain.userservice.SpacesApi;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxCancellation.Failure;
import com.rechain.dao.voting.box.electorate.freeze.ElectorateConfig;
import com.rechain.dao.voting.box.electorate.freeze.lease.FreezeLease;
import com.rechain.dao.voting.box.electorate.freeze.source.ElectorateSource;
import com.rechain.dao.voting.box.electorate.freeze.source.WeightSource;
import com.rechain.dao.voting.box.kind.ForVoteKind;
import com.rechain.dao.voting.box.token.TokenKind;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.Nullable;

/** The weights of a token vote: the balances that user-service has read from the chain. */
@ApplicationScoped
@ForVoteKind(TokenKind.class)
class TokenWeights implements WeightSource {
    private final TokenReadingsApi readings;
    private final SpacesApi spaces;
    private final ElectorateConfig config;

    TokenWeights(
            @RestClient TokenReadingsApi readings,
            @RestClient SpacesApi spaces,
            ElectorateConfig config) {
        this.readings = readings;
        this.spaces = spaces;
        this.config = config;
    }

    @Override
    public ElectorateSource open(FreezeLease lease, Box box, int pageSize) {
        TokenRule token = Objects.requireNonNull(box.rules().token());
        HolderPage first = page(token, box, null, pageSize);
        return new TokenHolderSource(
                token,
                spaces.space(box.spaceId()).weightUnit(),
                first,
                after -> page(token, box, after, pageSize),
                TokenHolderSource.Limits.USUAL);
    }

    @Override
    public Optional<Failure> missedDeadline(Box box, Instant now) {
        return BalanceWaitPolicy.of(box, config).isOver(now)
                ? Optional.of(Failure.NODES_FAILED)
                : Optional.empty();
    }

    @Override
    public Recovery recover(Box box, RuntimeException cause, Instant now) {
        Duration pause = BalanceWaitPolicy.of(box, config).pauseAt(now);
        return switch (cause) {
            case TooManyHoldersException _ -> new Recovery.Cancel(Failure.TOO_MANY_HOLDERS);
            case SupplyMismatchException _ -> new Recovery.Cancel(Failure.SUPPLY_MISMATCH);
            case ReadingIncompleteException e -> new Recovery.Wait(pause, e.waitingFor());
            default -> new Recovery.Retry(pause, WaitingFor.HOLDERS);
        };
    }

    private HolderPage page(TokenRule token, Box box, @Nullable UUID after, int size) {
        return readings.entries(
                new EntriesQuestion(
                        token.toJson(), box.startsAt(), box.scheduledEnd(), after, size));
    }
}
