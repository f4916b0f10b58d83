/**
 * The services as the gateway sees them. {@link com.rechain.dao.gateway.proxy.upstream.Upstreams}
 * has one {@link com.rechain.dao.gateway.proxy.upstream.Upstream} per service, and that has its
 * {@link com.rechain.dao.gateway.proxy.upstream.UpstreamInstance}s.
 *
 * <p>An instance gets fewer or no requests if it is not ready, if requests to it fail ({@link
 * com.rechain.dao.gateway.proxy.upstream.Ejection}, {@link
 * com.rechain.dao.gateway.proxy.upstream.CircuitBreaker}), or if it is slow (package {@code load}).
 */
@NullMarked
package com.rechain.dao.gateway.proxy.upstream;

import org.jspecify.annotations.NullMarked;
