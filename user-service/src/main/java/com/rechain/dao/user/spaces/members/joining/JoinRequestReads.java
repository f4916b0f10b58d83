package com.rechain.dao.user.spaces.members.joining;

import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads the pending join requests of a space from the replica. */
@ApplicationScoped
class JoinRequestReads {

    private final ReplicaReads reads;

    JoinRequestReads(ReplicaReads reads) {
        this.reads = reads;
    }

    /** A page of the pending requests, oldest first. */
    Page<JoinRequestView> list(UUID spaceId, int limit, @Nullable String cursor) {
        UUID after = Cursor.after(cursor);
        List<JoinRequestRows.Row> rows =
                reads.read(c -> JoinRequestRows.list(c, spaceId, after, limit + 1));
        return Page.of(rows, limit, row -> Cursor.encode(row.id())).map(JoinRequestRows.Row::view);
    }
}
