/** Forwards requests to the services: load balancing, load shedding, health checks and metrics. */
@NullMarked
package com.rechain.dao.gateway.proxy;

import org.jspecify.annotations.NullMarked;
