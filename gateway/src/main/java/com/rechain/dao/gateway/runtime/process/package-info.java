/**
 * The gateway as a Quarkus process: start and shutdown, TLS, and the management port with
 * readiness, metrics and cache operations. Only this package uses CDI; everything else is plain
 * Java on Vert.x.
 */
@NullMarked
package com.rechain.dao.gateway.runtime.process;

import org.jspecify.annotations.NullMarked;
