/**
 * Purges: {@link com.rechain.dao.gateway.content.cache.purge.PurgeListener} receives them from the
 * services through Redis, and {@link com.rechain.dao.gateway.content.cache.purge.PurgeHistory}
 * knows which responses they outdate.
 */
@NullMarked
package com.rechain.dao.gateway.content.cache.purge;

import org.jspecify.annotations.NullMarked;
