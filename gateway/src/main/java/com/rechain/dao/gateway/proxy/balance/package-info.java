/** Strategies for balancing requests between the instances of a service. */
@NullMarked
package com.rechain.dao.gateway.proxy.balance;

import org.jspecify.annotations.NullMarked;
