package com.rechain.dao.gateway.content.cache.purge;

import java.util.Collection;

/** The cache that a {@link PurgeListener} keeps up to date. */
public interface PurgeTarget {
    /** Outdates all responses with one of {@code tags}, including those that are being fetched. */
    void purge(Collection<String> tags);

    /** Outdates all responses. */
    void purgeAll();

    /** Called with true while purges are received, and with false if they may be missed. */
    void setPurgesReceived(boolean received);
}
