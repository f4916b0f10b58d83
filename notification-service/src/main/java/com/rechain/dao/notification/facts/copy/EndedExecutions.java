package com.rechain.dao.notification.facts.copy;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.UUID;

/** Tracks the proposals whose actions were executed, were vetoed or have expired. */
@ApplicationScoped
public class EndedExecutions {
    private static final String END = "UPDATE proposal SET actions_ended = TRUE WHERE id = ?";
    private static final String ENDED =
            "SELECT id FROM proposal WHERE actions_ended = TRUE AND id IN ";

    private final Primary primary;

    EndedExecutions(Primary primary) {
        this.primary = primary;
    }

    public void add(UUID proposalId) {
        Sql.of(END, proposalId).update(primary);
    }

    /** Filters one or more ids to the proposals whose actions have ended. */
    public List<UUID> filterEnded(List<UUID> proposalIds) {
        return Sql.of(ENDED).inList(proposalIds).ids(primary);
    }
}
