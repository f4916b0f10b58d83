package com.rechain.dao.user.operator.space;

import com.rechain.dao.user.shared.audit.AuditKind;
import com.rechain.dao.user.shared.audit.AuditLog;
import com.rechain.dao.user.shared.audit.AuditLog.Subject;
import com.rechain.dao.user.spaces.core.space.SpaceService;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.UUID;

/**
 * Closes and reopens spaces. It locks the space's member list, so that no member joins while the
 * space is being closed.
 */
@ApplicationScoped
class SpaceClosing {
    private final SpaceService spaces;
    private final WeightLedger ledger;
    private final AuditLog log;

    SpaceClosing(SpaceService spaces, WeightLedger ledger, AuditLog log) {
        this.spaces = spaces;
        this.ledger = ledger;
        this.log = log;
    }

    /** Closes a space, if there is one with this id. Doing it again changes nothing. */
    @Transactional
    void close(UUID operatorId, UUID spaceId, String reason) {
        if (ledger.lock(spaceId).isPresent() && spaces.close(spaceId, reason)) {
            log.add(AuditKind.SPACE_CLOSED, operatorId, Subject.space(spaceId), reason);
        }
    }

    /** Opens a closed space, if there is one with this id. Doing it again changes nothing. */
    @Transactional
    void reopen(UUID operatorId, UUID spaceId) {
        if (ledger.lock(spaceId).isPresent() && spaces.reopen(spaceId)) {
            log.add(AuditKind.SPACE_REOPENED, operatorId, Subject.space(spaceId), null);
        }
    }
}
