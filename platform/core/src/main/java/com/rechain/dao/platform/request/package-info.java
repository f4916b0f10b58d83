/**
 * HTTP code that the services and the gateway share: the request id, the W3C trace context, entity
 * tags, {@code If-None-Match}, and sending with the JDK's client.
 */
@NullMarked
package com.rechain.dao.platform.request;

import org.jspecify.annotations.NullMarked;
