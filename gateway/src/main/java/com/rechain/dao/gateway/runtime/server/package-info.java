/**
 * The public HTTP server: listening, the order of the steps for each request, and draining.
 *
 * <p>{@link com.rechain.dao.gateway.runtime.server.Gateway} builds everything. It runs one {@link
 * com.rechain.dao.gateway.runtime.server.PublicServerVerticle} per event loop, which passes each
 * request to {@link com.rechain.dao.gateway.runtime.server.RequestPipeline}, and {@link
 * com.rechain.dao.gateway.runtime.server.BackgroundTasks} once.
 */
@NullMarked
package com.rechain.dao.gateway.runtime.server;

import org.jspecify.annotations.NullMarked;
