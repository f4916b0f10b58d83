/** Metrics and statistics of the micro-cache. */
@NullMarked
package com.rechain.dao.gateway.content.cache.metric;

import org.jspecify.annotations.NullMarked;
