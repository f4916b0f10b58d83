/** The lease and the Redis messages that keep the processes' in-memory caches current. */
@NullMarked
package com.rechain.dao.platform.lease;

import org.jspecify.annotations.NullMarked;
