package com.rechain.dao.voting.box.electorate;

import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.electorate.FlowRows.FlowQuery;
import com.rechain.dao.voting.box.electorate.VoterView.FlowView;
import com.rechain.dao.voting.box.electorate.invitee.InviteeRows;
import com.rechain.dao.voting.box.electorate.store.Electorate;
import com.rechain.dao.voting.box.electorate.store.ElectorateRows;
import com.rechain.dao.voting.box.electorate.store.Voter;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads electorates. The primary is asked first, because a replica may lack an electorate or its
 * latest changes.
 */
@ApplicationScoped
public class ElectorateReads {
    private static final int BEFORE_ALL = -1;

    private final PrimaryFirstReads reads;

    ElectorateReads(PrimaryFirstReads reads) {
        this.reads = reads;
    }

    public Optional<Electorate> find(UUID proposalId) {
        return reads.read(connection -> ElectorateRows.find(connection, proposalId));
    }

    public Optional<Voter> voter(UUID proposalId, UUID voterId) {
        return entry(proposalId, voterId).map(ElectorateRows.Entry::voter);
    }

    Optional<ElectorateRows.Entry> entry(UUID proposalId, UUID voterId) {
        return reads.read(connection -> ElectorateRows.entry(connection, proposalId, voterId));
    }

    /** The voter's weight, with the delegations that it comes from and goes to. */
    VoterView explain(Box box, ElectorateRows.Entry entry) {
        Voter voter = entry.voter();
        UUID proposalId = box.proposalId();
        return reads.read(connection ->
                explain(
                        connection,
                        proposalId,
                        voter,
                        box.rules().inviteesEligible()
                                ? InviteeRows.inviteeOf(connection, proposalId, voter.voterId())
                                        .orElse(null)
                                : null,
                        entry.delegated()));
    }

    /**
     * The voter's weight and delegations, read through {@code connection}.
     *
     * @param delegated whether any voter in the electorate has delegated weight
     */
    public static VoterView explain(
            Connection connection,
            UUID proposalId,
            Voter voter,
            @Nullable UUID inviteeId,
            boolean delegated)
            throws SQLException {
        FlowQuery query = new FlowQuery(proposalId, voter.voterId(), BEFORE_ALL, PageLimit.MAXIMUM);
        return VoterView.of(
                proposalId,
                voter,
                inviteeId,
                voter.sourcesRoot() == null ? List.of() : FlowRows.received(connection, query),
                delegated ? FlowRows.given(connection, query) : List.of());
    }

    /** A page of the weight that a voter received, in the order in which sourcesRoot hashes it. */
    public Page<FlowView> received(
            UUID proposalId, UUID voterId, int limit, @Nullable String cursor) {
        int after = cursor == null ? BEFORE_ALL : (int) Cursor.decode(cursor, 1).number(0);
        FlowQuery query = new FlowQuery(proposalId, voterId, after, limit + 1);
        return Page.of(
                reads.read(connection -> FlowRows.received(connection, query)),
                limit,
                last -> Cursor.encode(last.number()));
    }

    /** Whether a member has delegated their entire weight directly to this proxy holder. */
    public boolean holdsAllOf(UUID proposalId, UUID holderId, UUID giverId) {
        return reads.read(connection ->
                FlowRows.delegatesEntireWeight(connection, proposalId, giverId, holderId));
    }

    public boolean isVoter(UUID proposalId, UUID userId) {
        return voter(proposalId, userId).isPresent();
    }
}
