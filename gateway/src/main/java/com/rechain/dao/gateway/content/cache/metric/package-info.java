/** What the micro-cache did, counted for metrics and operators. */
@NullMarked
package com.rechain.dao.gateway.content.cache.metric;

import org.jspecify.annotations.NullMarked;
