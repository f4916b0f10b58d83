package com.rechain.dao.user.spaces.token;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.user.chain.listing.TokenHolderListing;
import com.rechain.dao.user.chain.listing.TokenHolderListings;
import com.rechain.dao.user.chain.token.TokenRows;
import com.rechain.dao.user.spaces.core.space.founding.NewSpace;
import com.rechain.dao.user.spaces.governance.settings.content.Settings;
import com.rechain.dao.user.spaces.governance.settings.content.SettingsCheck;
import com.rechain.dao.user.spaces.governance.settings.content.SettingsPolicy;
import com.rechain.dao.user.spaces.governance.settings.content.TokenSettings;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** Checks the settings of a token space against its ERC-20 token and the newest balances. */
@ApplicationScoped
class TokenSettingsPolicy implements SettingsPolicy, ForTokenSpaces {
    // Not 0, as anyone can join with a new wallet and each vote costs RPC calls.
    private static final String DEFAULT_THRESHOLD = "1";

    private final TokenHolderListings listings;
    private final Primary primary;

    TokenSettingsPolicy(TokenHolderListings listings, Primary primary) {
        this.listings = listings;
        this.primary = primary;
    }

    static TokenSettings token(Settings settings) {
        return Objects.requireNonNull(settings.token());
    }

    @Override
    public Settings initial(Settings fromTemplate, NewSpace space) {
        Map<String, Object> rules =
                new HashMap<>(Objects.requireNonNull(fromTemplate.defaultRules()));
        // In a token space, the token settings control delegation, not the voting rules.
        rules.remove("delegation");
        String threshold = Objects.requireNonNullElse(space.proposalThreshold(), DEFAULT_THRESHOLD);
        return new Settings(
                new Settings.Proposing(SpaceRole.MEMBER, SpaceRole.OWNER, threshold, null, null),
                fromTemplate.signOffs(),
                fromTemplate.timelock(),
                rules,
                fromTemplate.onlyByProposal(),
                fromTemplate.voting(),
                TokenSettings.of(Objects.requireNonNull(space.token())));
    }

    /** Clients that do not know about token spaces send the settings without a token. */
    @Override
    public Settings fillOmitted(Settings present, Settings wanted) {
        return wanted.token() == null ? wanted.withToken(present.token()) : wanted;
    }

    @Override
    public Optional<Problem> refuseChange(Settings present, Settings wanted) {
        TokenSettings before = token(present);
        TokenSettings after = token(wanted);
        if (before.equals(after)) {
            return Optional.empty();
        }
        return after.firstErrorReplacing(before)
                .map(PlatformProblem::malformed)
                .or(() ->
                        primary.call(c -> TokenRows.find(c, before.rule()))
                                .flatMap(token ->
                                        after.delegation()
                                                .refusal(token, "settings.token.delegation")));
    }

    @Override
    public Settings canonical(Settings settings) {
        return settings.withToken(TokenSettings.of(token(settings).rule()));
    }

    @Override
    public void addFixedRules(Settings settings, JsonNode rules) {
        ((ObjectNode) rules).set("token", token(settings).rule().toJson());
    }

    @Override
    public Optional<Problem> refuseLockout(Settings settings) {
        return lockout(token(settings).rule(), settings.onlyByProposal())
                .flatMap(why -> SettingsCheck.unusable("token", why));
    }

    /**
     * The reason why no vote could be held with these settings; empty if one could, or if admins
     * can still correct them.
     */
    private Optional<String> lockout(TokenRule rule, boolean onlyByProposal) {
        TokenHolderListing listing = listings.newestFromPrimary(rule).orElse(null);
        if (listing == null) {
            return onlyByProposal
                    ? Optional.of("Wait until the holders of the token are found.")
                    : Optional.empty();
        }
        if (onlyByProposal && listings.hasTooManyHolders(listing)) {
            return Optional.of("More than a million holders would vote. Raise the minimum.");
        }
        return listings.totals(listing).holders() == 0
                ? Optional.of("No holder would have a vote.")
                : Optional.empty();
    }

    /** Any token holder or delegate can join and publish. Higher roles need no weight. */
    @Override
    public boolean hasAuthor(Settings settings, SpaceRole role, Predicate<BigInteger> hasMember) {
        if (role != SpaceRole.MEMBER) {
            return hasMember.test(BigInteger.ZERO);
        }
        BigInteger largest =
                listings.newestFromPrimary(token(settings).rule())
                        .map(this::maxWeight)
                        .orElse(BigInteger.ZERO);
        return largest.compareTo(new BigInteger(settings.proposing().threshold())) >= 0;
    }

    private BigInteger maxWeight(TokenHolderListing listing) {
        return listings.ranking(listing).stream()
                .limit(1)
                .map(first -> first.received().add(listings.weight(listing, first.userId())))
                .reduce(listings.totals(listing).most(), BigInteger::max);
    }
}
