/**
 * The only public entrance to the platform. Every request takes the same path, on one event loop:
 *
 * <ol>
 *   <li>{@link com.rechain.dao.gateway.runtime.server.PublicServerVerticle} accepts the connection.
 *       Its HTTP decoder refuses framing that two parsers could read differently.
 *   <li>{@link com.rechain.dao.gateway.runtime.server.RequestPipeline} runs the request through the
 *       steps below. Each of them can end it with a {@link com.rechain.dao.gateway.GatewayProblem}.
 *   <li>{@link com.rechain.dao.gateway.request.http.RequestChecks} checks framing, method, sizes
 *       and path.
 *   <li>{@link com.rechain.dao.gateway.request.route.RouteTable} finds the service that the path
 *       belongs to.
 *   <li>{@link com.rechain.dao.gateway.content.site.GatewayPages} answers where there is no
 *       service: with the web app, or with a page for programs.
 *   <li>{@link com.rechain.dao.gateway.admission.auth.AccessTokenCheck} refuses an invalid access
 *       token, or ignores it where no token is needed. The services check it again.
 *   <li>{@link com.rechain.dao.gateway.admission.rate.RateLimiter} refuses a caller who sends too
 *       much.
 *   <li>{@link com.rechain.dao.gateway.content.cache.MicroCache} sends a public response from
 *       memory if it has one.
 *   <li>{@link com.rechain.dao.gateway.proxy.forward.ProxyExchange} asks the {@link
 *       com.rechain.dao.gateway.proxy.upstream.Upstream} for an instance and forwards the request.
 *       If that fails and repeating is safe, it tries another instance.
 *   <li>{@link com.rechain.dao.gateway.proxy.forward.ResponseRelay} streams the response to the
 *       caller.
 * </ol>
 *
 * <p>{@link com.rechain.dao.gateway.runtime.server.BackgroundTasks} keeps what these steps need up
 * to date: instances, their readiness, token keys and cache purges. {@link
 * com.rechain.dao.gateway.runtime.process.GatewayLifecycle} starts and stops it all.
 */
@NullMarked
package com.rechain.dao.gateway;

import org.jspecify.annotations.NullMarked;
