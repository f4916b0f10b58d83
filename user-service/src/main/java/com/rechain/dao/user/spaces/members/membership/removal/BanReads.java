package com.rechain.dao.user.spaces.members.membership.removal;

import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads the bans of a space from the replica. */
@ApplicationScoped
class BanReads {

    private final ReplicaReads reads;

    BanReads(ReplicaReads reads) {
        this.reads = reads;
    }

    /** A page of the active bans, oldest first. */
    Page<BanView> list(UUID spaceId, int limit, @Nullable String cursor) {
        UUID after = Cursor.after(cursor);
        List<RemovalRows.Ban> bans =
                reads.read(c -> RemovalRows.list(c, spaceId, after, limit + 1));
        return Page.of(bans, limit, ban -> Cursor.encode(ban.id())).map(RemovalRows.Ban::view);
    }
}
