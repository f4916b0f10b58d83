package com.rechain.dao.user.spaces.members.ballotlink;

import com.rechain.dao.user.identity.link.LinkTokens;
import com.rechain.dao.user.identity.secondfactor.FactorChanges;
import com.rechain.dao.user.spaces.core.space.SpaceService;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.members.ballotlink.BallotLinkRows.LinkOwner;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.util.UUID;

/** Finds the member that a personal voting link belongs to, and checks that it is still valid. */
@ApplicationScoped
public class PersonalLinkVerifier {

    /** How long a link shows the result after the end. */
    public static final Duration RESULT_SHOWN = Duration.ofDays(90);

    private final BallotLinkRows rows;
    private final LinkTokens links;
    private final SpaceService spaces;
    private final FactorChanges factors;
    private final Clock clock;

    PersonalLinkVerifier(
            BallotLinkRows rows,
            LinkTokens links,
            SpaceService spaces,
            FactorChanges factors,
            Clock clock) {
        this.rows = rows;
        this.links = links;
        this.spaces = spaces;
        this.factors = factors;
        this.clock = clock;
    }

    /** The result of checking a link. */
    public sealed interface Check permits Valid, LinkExchangeOutcome.Refusal {}

    /** A personal link that is still valid, with its member and space. */
    public record Valid(UUID linkId, LinkOwner holder, SpaceView space) implements Check {

        public BallotAccessView.Voter voter() {
            return new BallotAccessView.Voter(holder.id(), holder.displayName(), holder.locale());
        }

        public BallotAccessView.VoterSpace voterSpace() {
            return new BallotAccessView.VoterSpace(space.name(), space.visibility());
        }
    }

    /** Checks the token of a link to a proposal or a meeting. */
    public Check check(UUID subjectId, String token) {
        UUID linkId = links.read(token, subjectId).orElse(null);
        if (linkId == null) {
            return new LinkExchangeOutcome.Unknown();
        }
        LinkOwner holder = rows.holder(linkId, clock.instant()).orElse(null);
        if (holder == null) {
            return new LinkExchangeOutcome.Revoked();
        }
        SpaceView space = spaces.find(new SpaceKey.ById(holder.spaceId())).orElseThrow();
        // Addressless members cannot sign in, so their links work regardless of settings.
        return holder.isAddressless()
                        || (space.ballotLinks() && !factors.find(holder.id()).areRequired())
                ? new Valid(linkId, holder, space)
                : new LinkExchangeOutcome.SignInNeeded();
    }
}
