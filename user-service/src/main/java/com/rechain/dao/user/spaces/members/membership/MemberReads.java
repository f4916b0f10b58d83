package com.rechain.dao.user.spaces.members.membership;

import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.user.shared.text.NameSearch;
import com.rechain.dao.user.spaces.core.roster.MemberRows;
import com.rechain.dao.user.spaces.core.roster.MemberView;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads the members of a space from the replica. */
@ApplicationScoped
public class MemberReads {

    private final ReplicaReads reads;

    MemberReads(ReplicaReads reads) {
        this.reads = reads;
    }

    /**
     * A page of the members of a space, by id.
     *
     * @param search null for members with any name
     */
    public Page<MemberView> list(
            UUID spaceId, @Nullable NameSearch search, int limit, @Nullable String cursor) {
        UUID after = Cursor.after(cursor);
        List<MemberView> rows =
                reads.read(c -> MemberRows.list(c, spaceId, search, after, limit + 1));
        return Page.of(rows, limit, row -> Cursor.encode(row.userId()));
    }
}
