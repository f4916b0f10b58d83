/** Access to Redis for callers that can work without it. */
@NullMarked
package com.rechain.dao.platform.storage.redis;

import org.jspecify.annotations.NullMarked;
