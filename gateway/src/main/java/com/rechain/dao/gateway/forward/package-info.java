/**
 * Forwards a request to a service and streams the response back.
 *
 * <ol>
 *   <li>{@link com.rechain.dao.gateway.forward.Forwarder} starts an {@link
 *       com.rechain.dao.gateway.forward.Exchange} for each request.
 *   <li>The exchange makes an {@link com.rechain.dao.gateway.forward.Attempt} at one instance after
 *       the other until one responds.
 *   <li>A {@link com.rechain.dao.gateway.forward.ResponseHandler} decides what happens with the
 *       {@link com.rechain.dao.gateway.forward.ServiceResponse}: {@link
 *       com.rechain.dao.gateway.forward.ResponseRelay} streams it to the caller, or the cache
 *       stores it. A relay of live events can end when the gateway stops.
 *   <li>If no instance has responded, the caller gets one of {@link
 *       com.rechain.dao.gateway.forward.FailureProblems}.
 * </ol>
 */
@NullMarked
package com.rechain.dao.gateway.forward;

import org.jspecify.annotations.NullMarked;
