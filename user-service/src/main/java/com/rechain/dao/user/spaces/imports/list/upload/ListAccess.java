package com.rechain.dao.user.spaces.imports.list.upload;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.shared.web.NotFound;
import com.rechain.dao.user.spaces.core.roster.Roster;
import com.rechain.dao.user.spaces.core.space.SpaceService;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.weight.WeightScaleRows;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.util.UUID;

/** Authorizes the uploader of a member list, before parsing and again before the import. */
@ApplicationScoped
public class ListAccess {
    private final SpaceService spaces;
    private final Roster roster;
    private final Primary primary;

    ListAccess(SpaceService spaces, Roster roster, Primary primary) {
        this.spaces = spaces;
        this.roster = roster;
        this.primary = primary;
    }

    /** An owner or admin, and their space. */
    public record Editor(UUID accountId, SpaceRole role, SpaceView space) {}

    /**
     * The caller as an editor of the space.
     *
     * @throws ProblemException {@code not-found} or {@code forbidden}
     */
    @Transactional
    public Editor require(SpaceKey key, UUID callerId) {
        SpaceView space =
                spaces.findVisible(key, callerId)
                        .orElseThrow(() -> new ProblemException(NotFound.space()));
        SpaceRole role =
                roster.role(space.id(), callerId)
                        .filter(SpaceRole::isOwnerOrAdmin)
                        .orElseThrow(() ->
                                PlatformProblem.FORBIDDEN.exception(
                                        "Only owners and admins may invite people and set weights."));
        return new Editor(callerId, role, space);
    }

    /**
     * Authorizes again and checks that the space's decimals have not changed since parsing. Locks
     * them until the transaction ends.
     */
    @Transactional(TxType.MANDATORY)
    public Editor reauthorize(SpaceKey key, Editor before) {
        int decimals =
                primary.call(c -> WeightScaleRows.lockShared(c, before.space().id())).decimals();
        Editor editor = require(key, before.accountId());
        if (decimals != before.space().weightDecimals()) {
            throw PlatformProblem.STATE_CONFLICT.exception(
                    "The decimals of the space have just changed. Send the list again.");
        }
        return editor;
    }
}
