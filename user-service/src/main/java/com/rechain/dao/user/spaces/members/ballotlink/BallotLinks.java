package com.rechain.dao.user.spaces.members.ballotlink;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.user.identity.link.LinkTokens;
import com.rechain.dao.user.spaces.core.space.SpaceService;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.members.ballotlink.BallotLinkRows.Recipient;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Makes the personal links for the mails about a vote or a meeting. */
@ApplicationScoped
public class BallotLinks {
    /** Longer than any vote. If a link row has less time left, a new one is created. */
    private static final Duration MIN_REMAINING_LIFETIME = Duration.ofDays(400);

    /** How long the row behind a link lasts. */
    public static final Duration LIFETIME = MIN_REMAINING_LIFETIME.multipliedBy(2);

    private final BallotLinkRows rows;
    private final LinkTokens tokens;
    private final SpaceService spaces;
    private final Clock clock;

    BallotLinks(BallotLinkRows rows, LinkTokens tokens, SpaceService spaces, Clock clock) {
        this.rows = rows;
        this.tokens = tokens;
        this.spaces = spaces;
        this.clock = clock;
    }

    /**
     * Returns each account's link path to a proposal or meeting, creating missing link rows.
     * Accounts that must sign in are left out.
     */
    @Transactional
    public Map<UUID, String> paths(
            UUID spaceId, UUID subjectId, String page, List<UUID> accountIds) {
        boolean isAllowed =
                spaces.find(new SpaceKey.ById(spaceId)).filter(SpaceView::ballotLinks).isPresent();
        if (accountIds.isEmpty()) {
            return Map.of();
        }
        Instant now = clock.instant();
        Map<UUID, String> paths = new HashMap<>();
        List<Recipient> added = new ArrayList<>();
        for (Recipient one :
                rows.recipients(spaceId, accountIds, now.plus(MIN_REMAINING_LIFETIME), isAllowed)) {
            UUID linkId = one.linkId();
            if (linkId == null) {
                linkId = Ids.next();
                added.add(new Recipient(one.accountId(), one.address(), linkId));
            }
            // Browsers do not send the URL fragment, so the token stays out of server logs.
            paths.put(one.accountId(), page + "#" + tokens.tokenFor(linkId, subjectId));
        }
        if (!added.isEmpty()) {
            rows.insert(spaceId, added, now, now.plus(LIFETIME));
        }
        return paths;
    }
}
