package com.rechain.dao.proposal.proposal.lifecycle.signing;

import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/** Reads the signatures of a proposal from the replica. */
@ApplicationScoped
public class SignatureReads {
    // Spaces can ask for at most 100 signatures.
    private static final String READ =
            """
            SELECT user_id, signed_at FROM proposal_signature
            WHERE proposal_id = ? ORDER BY signed_at, user_id LIMIT 1000\
            """;

    private final ReplicaReads reads;

    SignatureReads(ReplicaReads reads) {
        this.reads = reads;
    }

    /** The signatures of a proposal, oldest first. */
    List<SignatureView> list(UUID proposalId) {
        return reads.read(
                connection -> Sql.of(READ, proposalId).list(connection, SignatureReads::view));
    }

    private static SignatureView view(ResultSet row) throws SQLException {
        return new SignatureView(Columns.id(row, "user_id"), Columns.instant(row, "signed_at"));
    }
}
