package com.rechain.dao.user.spaces.governance.settings;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.spaces.core.space.lookup.PublicSpaceCache;
import com.rechain.dao.user.spaces.governance.settings.content.CanonicalSettings;
import com.rechain.dao.user.spaces.governance.settings.content.Settings;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Adds versions to the settings of spaces, each together with its event. */
@ApplicationScoped
class SettingsVersions {
    private final Primary primary;
    private final Outbox outbox;
    private final Invalidations invalidations;

    SettingsVersions(Primary primary, Outbox outbox, Invalidations invalidations) {
        this.primary = primary;
        this.outbox = outbox;
        this.invalidations = invalidations;
    }

    /** Stores {@code wanted} as the next version. Its author is a person or a proposal. */
    @Transactional(TxType.MANDATORY)
    SettingsView add(
            SettingsView present,
            Settings wanted,
            @Nullable UUID setBy,
            @Nullable UUID proposalId,
            Instant now) {
        UUID spaceId = present.spaceId();
        String hash = CanonicalSettings.hash(wanted);
        SettingsView next =
                new SettingsView(
                        spaceId, present.version() + 1, hash, wanted, setBy, proposalId, now);
        primary.call(c -> SettingsRows.insert(c, next));
        outbox.append(
                GovernanceChanged.TYPE,
                spaceId,
                new GovernanceChanged(
                        spaceId, next.version(), hash, wanted, setBy, proposalId, now));
        invalidations.afterCommit(PublicSpaceCache.sharedCacheTags(spaceId));
        return next;
    }
}
