/**
 * The token bucket for rate limits in memory. A limit on the requests of a caller belongs in the
 * gateway's package {@code rate}, a quota of a space in user-service's {@code spaces.limit}, and
 * any other limit beside the feature that it protects. {@code docs/rate-limits.md} lists the limits
 * of callers.
 */
@NullMarked
package com.rechain.dao.platform.limit;

import org.jspecify.annotations.NullMarked;
