package com.rechain.dao.voting.meeting.desk.journal;

import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.voting.box.meeting.CheckInDeskState;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Gatherers;

/** Finds the members who arrived or gave a proxy too late to count in a vote. */
@ApplicationScoped
public class Latecomers {
    private static final int IDS_AT_ONCE = 1_000;
    private static final String IN_ELECTORATE =
            "SELECT voter_id, own_weight FROM electorate_entry WHERE proposal_id = ? AND voter_id IN ";

    private final Primary primary;

    Latecomers(Primary primary) {
        this.primary = primary;
    }

    /**
     * The members who arrived after the vote opened and are not in its electorate, and those who
     * gave a proxy after it opened. Runs no query if there were no arrivals.
     */
    public List<UUID> find(CheckInDeskState desk, MeetingVote vote) {
        Set<UUID> late = new HashSet<>(desk.present());
        late.removeAll(desk.journal().inAt(vote.openedAt()));
        for (List<UUID> some : late.stream().gather(Gatherers.windowFixed(IDS_AT_ONCE)).toList()) {
            Sql.of(IN_ELECTORATE, vote.proposalId())
                    .inList(some)
                    .ids(primary)
                    .forEach(late::remove);
        }
        Map<UUID, UUID> frozen = desk.journal().proxiesAt(vote.openedAt());
        desk.proxyHolders().keySet().stream()
                .filter(giver -> !frozen.containsKey(giver))
                .forEach(late::add);
        return late.stream().sorted().toList();
    }
}
