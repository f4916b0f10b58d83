package com.rechain.dao.gateway.content.cache.purge;

import java.util.Collection;

/** The cache that a {@link PurgeListener} keeps up to date. */
public interface PurgeTarget {
    /** Outdates all responses with one of {@code tags}, including those that are being fetched. */
    void purge(Collection<String> tags);

    /** Outdates all responses. */
    void purgeAll();

    /** Says whether purges are received from now on, or may be missed. */
    void setPurgesReceived(boolean received);
}
