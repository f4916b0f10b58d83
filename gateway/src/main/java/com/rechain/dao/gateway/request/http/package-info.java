/**
 * One request and its response as HTTP: {@link com.rechain.dao.gateway.request.http.Call} holds
 * both, {@link com.rechain.dao.gateway.request.http.RequestChecks} checks the request, {@link
 * com.rechain.dao.gateway.request.http.RequestHeaders} and {@link
 * com.rechain.dao.gateway.request.http.ResponseHeaders} write the headers for the other side, and
 * {@link com.rechain.dao.gateway.request.http.GatewayResponses} sends the gateway's own responses.
 * {@link com.rechain.dao.gateway.request.http.TrustedProxies} decides whose {@code X-Forwarded-*}
 * headers count.
 */
@NullMarked
package com.rechain.dao.gateway.request.http;

import org.jspecify.annotations.NullMarked;
