/** Readiness checks of the instances, the public health page, and the warm-up of the gateway. */
@NullMarked
package com.rechain.dao.gateway.proxy.health;

import org.jspecify.annotations.NullMarked;
