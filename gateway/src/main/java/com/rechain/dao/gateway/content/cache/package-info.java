/**
 * The micro-cache for public responses. A response that a service marks as {@code public} is stored
 * for the second that it allows, and purged earlier if the data changes. If many callers request it
 * at once, the service gets one request.
 *
 * <ol>
 *   <li>{@link com.rechain.dao.gateway.content.cache.CacheableRequests} lets only anonymous reads
 *       use the cache. All others are forwarded.
 *   <li>{@link com.rechain.dao.gateway.content.cache.MicroCache} looks for a {@link
 *       com.rechain.dao.gateway.content.cache.CachedResponse} and sends it if it is fresh.
 *   <li>Otherwise the request becomes a {@link
 *       com.rechain.dao.gateway.content.cache.WaitingRequest} for a {@link
 *       com.rechain.dao.gateway.content.cache.CacheFetch}, which asks the service once for all that
 *       wait.
 *   <li>{@link com.rechain.dao.gateway.content.cache.ResponseLifetime} reads from the headers
 *       whether the response may be stored, and for how long.
 *   <li>{@link com.rechain.dao.gateway.content.cache.purge.PurgeHistory} knows which stored
 *       responses have been outdated by a change since.
 * </ol>
 */
@NullMarked
package com.rechain.dao.gateway.content.cache;

import org.jspecify.annotations.NullMarked;
