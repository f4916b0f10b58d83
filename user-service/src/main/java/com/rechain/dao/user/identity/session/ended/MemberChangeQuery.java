package com.rechain.dao.user.identity.session.ended;

import com.rechain.dao.platform.storage.sql.Sql;
import java.time.Instant;

/** Supplies the query for changed memberships, which is joined to the one for ended sessions. */
public interface MemberChangeQuery {
    /**
     * A query for the account and the time of up to {@code limit} changes at or after {@code from}.
     */
    Sql since(Instant from, int limit);
}
