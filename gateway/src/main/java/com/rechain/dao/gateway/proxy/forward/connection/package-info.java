/**
 * The transport between the gateway and an instance: the {@link
 * com.rechain.dao.gateway.proxy.forward.connection.HttpClients connections}, the {@link
 * com.rechain.dao.gateway.proxy.forward.connection.RequestBody body} that is streamed over them,
 * and the {@link com.rechain.dao.gateway.proxy.forward.connection.DeadlineConfig timeouts}.
 */
@NullMarked
package com.rechain.dao.gateway.proxy.forward.connection;

import org.jspecify.annotations.NullMarked;
