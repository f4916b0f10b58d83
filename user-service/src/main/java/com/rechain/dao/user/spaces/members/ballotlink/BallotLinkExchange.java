package com.rechain.dao.user.spaces.members.ballotlink;

import com.rechain.dao.platform.security.BallotGrant;
import com.rechain.dao.user.identity.token.AccessTokens;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Exchanges an emailed voting link for an access token. Writes nothing, and always rechecks. */
@ApplicationScoped
class BallotLinkExchange {
    private final PersonalLinkVerifier holders;
    private final VoteClient votes;
    private final AccessTokens tokens;
    private final Clock clock;

    BallotLinkExchange(
            PersonalLinkVerifier holders, VoteClient votes, AccessTokens tokens, Clock clock) {
        this.holders = holders;
        this.votes = votes;
        this.tokens = tokens;
        this.clock = clock;
    }

    LinkExchangeOutcome exchange(UUID proposalId, String token, boolean allowsResultOnly) {
        return switch (holders.check(proposalId, token)) {
            case LinkExchangeOutcome.Refusal refusal -> refusal;
            case PersonalLinkVerifier.Valid link ->
                    votes.end(proposalId)
                            .flatMap(end -> access(proposalId, end, allowsResultOnly))
                            .map(access -> grant(link, access))
                            .orElseGet(LinkExchangeOutcome.VoteOver::new);
        };
    }

    private record Access(BallotGrant grant, Instant until) {}

    private Optional<Access> access(
            UUID proposalId, VoteClient.VoteEnd end, boolean allowsResultOnly) {
        Instant now = clock.instant();
        if (!end.isFinal() && now.isBefore(end.at())) {
            return Optional.of(new Access(new BallotGrant(proposalId), end.at()));
        }
        Instant until = end.at().plus(PersonalLinkVerifier.RESULT_SHOWN);
        return allowsResultOnly && now.isBefore(until)
                ? Optional.of(new Access(new BallotGrant(proposalId, true), until))
                : Optional.empty();
    }

    private LinkExchangeOutcome grant(PersonalLinkVerifier.Valid link, Access access) {
        Instant now = clock.instant();
        Instant expiresAt = Collections.min(List.of(access.until(), now.plus(tokens.lifetime())));
        return new LinkExchangeOutcome.Granted(
                new BallotAccessView(
                        tokens.issueForBallot(
                                link.holder().id(),
                                link.holder().handle(),
                                link.linkId(),
                                access.grant(),
                                expiresAt),
                        "Bearer",
                        Duration.between(now, expiresAt).toSeconds(),
                        link.voter(),
                        link.voterSpace(),
                        access.grant().resultOnly()));
    }
}
