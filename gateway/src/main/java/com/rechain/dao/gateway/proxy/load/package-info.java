/**
 * Measures load and decides how many requests to accept: {@link
 * com.rechain.dao.gateway.proxy.load.AdaptiveConcurrencyLimit} for an instance, {@link
 * com.rechain.dao.gateway.proxy.load.SlowStart} for a new one, and {@link
 * com.rechain.dao.gateway.proxy.load.EventLoopDelay} for the gateway itself.
 */
@NullMarked
package com.rechain.dao.gateway.proxy.load;

import org.jspecify.annotations.NullMarked;
