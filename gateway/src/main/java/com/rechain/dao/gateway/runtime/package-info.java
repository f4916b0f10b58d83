/** Runs the gateway: the HTTP server with its request pipeline, and the Quarkus process. */
@NullMarked
package com.rechain.dao.gateway.runtime;

import org.jspecify.annotations.NullMarked;
