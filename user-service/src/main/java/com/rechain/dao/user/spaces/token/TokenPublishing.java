package com.rechain.dao.user.spaces.token;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.WalletId;
import com.rechain.dao.tally.rules.SecretLimits;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.user.chain.Chains;
import com.rechain.dao.user.chain.listing.TokenHolderListing;
import com.rechain.dao.user.chain.listing.TokenHolderListings;
import com.rechain.dao.user.chain.reading.ReadingRows;
import com.rechain.dao.user.chain.token.Token;
import com.rechain.dao.user.chain.token.TokenDelegation;
import com.rechain.dao.user.chain.token.TokenRows;
import com.rechain.dao.user.chain.tracking.RecentWeights;
import com.rechain.dao.user.chain.tracking.TokenService;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.governance.settings.SettingsView;
import com.rechain.dao.user.spaces.voting.publishing.PublishingQuestion;
import com.rechain.dao.user.spaces.voting.publishing.PublishingWeights;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Checks whether a token space can hold a vote, and computes authors' weights from balances. */
@ApplicationScoped
class TokenPublishing implements PublishingWeights, ForTokenSpaces {
    private final Chains chains;
    private final TokenHolderListings listings;
    private final Primary primary;
    private final AccountService accounts;
    private final TokenService tokens;
    private final RecentWeights recent;

    TokenPublishing(
            Chains chains,
            TokenHolderListings listings,
            Primary primary,
            AccountService accounts,
            TokenService tokens,
            RecentWeights recent) {
        this.chains = chains;
        this.listings = listings;
        this.primary = primary;
        this.accounts = accounts;
        this.tokens = tokens;
        this.recent = recent;
    }

    @Override
    public @Nullable Weight authorWeight(
            SettingsView space, @Nullable SpaceRole role, PublishingQuestion question) {
        // Founders and appointed authors need no wallet.
        if (role != null && role != SpaceRole.MEMBER) {
            return null;
        }
        BigInteger threshold = new BigInteger(space.settings().proposing().threshold());
        return weight(rule(space), question.userId(), threshold);
    }

    private static TokenRule rule(SettingsView space) {
        return TokenSettingsPolicy.token(space.settings()).rule();
    }

    /**
     * The own plus the delegated weight of an account. Only a full snapshot of the chain finds new
     * delegations, so this requests one if a wallet has less than {@code needed}.
     */
    private Weight weight(TokenRule rule, UUID accountId, BigInteger needed) {
        TokenHolderListing listing = listings.newestFromPrimary(rule).orElse(null);
        if (listing == null) {
            return Weight.ZERO;
        }
        Optional<Address> wallet =
                accounts.findActive(accountId)
                        .map(AccountView::wallet)
                        .map(found -> Address.of(found.address()))
                        .filter(address -> WalletId.of(rule.chainId(), address).equals(accountId));
        BigInteger own =
                wallet.flatMap(address -> recent.readIfNewerThan(listing.block(), rule, address))
                        .orElseGet(() -> listings.weight(listing, accountId));
        BigInteger weight =
                listings.delegate(listing, accountId)
                        .map(delegate -> delegate.received().add(own))
                        .orElse(own);
        if (wallet.isPresent()
                && rule.delegation() == TokenRule.Delegation.TOKEN
                && weight.compareTo(needed) < 0) {
            tokens.readAgain(rule);
        }
        return new Weight(weight);
    }

    @Override
    public @Nullable String leastTotal(SettingsView space, boolean isSecret) {
        Map<String, Object> rules = space.settings().defaultRules();
        boolean isSecretByDefault = rules != null && rules.get("secret") != null;
        if (!isSecret && !isSecretByDefault) {
            return null;
        }
        Optional<TokenHolderListing.Totals> totals =
                listings.newestFromPrimary(rule(space)).map(listings::totals);
        return totals.orElse(TokenHolderListing.Totals.NONE).weight().toString();
    }

    @Override
    public @Nullable String obstacle(SettingsView space, Instant now, boolean isSecret) {
        TokenRule rule = rule(space);
        if (chains.find(rule.chainId()).isEmpty()) {
            return "This platform no longer reads chain %d. Ask its operator."
                    .formatted(rule.chainId());
        }
        Token token = primary.call(c -> TokenRows.find(c, rule)).orElseThrow();
        if (token.refusal() != null) {
            return token.refusal().detail();
        }
        if (TokenDelegation.isUnreadable(rule, token)) {
            return TokenDelegation.UNSUPPORTED
                    + " Turn delegation off in the settings of the space.";
        }
        TokenHolderListing listing =
                primary.call(c -> ReadingRows.newest(c, token.id()))
                        .map(reading -> TokenHolderListing.of(reading, rule))
                        .orElse(null);
        if (listing == null || token.deployment() == null) {
            return "The holders of the token are still being found. The page of the space shows the progress.";
        }
        Instant earliest = token.deployment().time().plusSeconds(rule.leadSeconds());
        if (now.isBefore(earliest)) {
            return "The token is too new: a vote would count the balances from before its deployment. Publish after %s."
                    .formatted(earliest);
        }
        if (isSecret && listings.totals(listing).holders() > SecretLimits.VOTERS) {
            return "A secret vote can have at most %d holders. Raise the minimum in the settings of the space, or vote openly."
                    .formatted(SecretLimits.VOTERS);
        }
        return listings.hasTooManyHolders(listing)
                ? "More than a million holders would vote. Raise the minimum in the settings of the space."
                : null;
    }
}
