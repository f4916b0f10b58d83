/** The addresses of the instances, from the configuration and from DNS. */
@NullMarked
package com.rechain.dao.gateway.proxy.upstream.address;

import org.jspecify.annotations.NullMarked;
