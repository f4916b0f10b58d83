/**
 * Forwards a request to a service and streams the response back.
 *
 * <ol>
 *   <li>{@link com.rechain.dao.gateway.proxy.forward.Forwarder} starts an {@link
 *       com.rechain.dao.gateway.proxy.forward.ProxyExchange} for each request.
 *   <li>The exchange makes an {@link com.rechain.dao.gateway.proxy.forward.ProxyAttempt} at one
 *       instance after the other until one responds.
 *   <li>A {@link com.rechain.dao.gateway.proxy.forward.ResponseHandler} decides what happens with
 *       the {@link com.rechain.dao.gateway.proxy.forward.ServiceResponse}: {@link
 *       com.rechain.dao.gateway.proxy.forward.ResponseRelay} streams it to the caller, or the cache
 *       stores it. A relay of live events can end when the gateway stops.
 *   <li>If no instance has responded, the caller gets one of {@link
 *       com.rechain.dao.gateway.proxy.forward.FailureProblems}.
 * </ol>
 */
@NullMarked
package com.rechain.dao.gateway.proxy.forward;

import org.jspecify.annotations.NullMarked;
