/** The lease and the Redis messages that let services and gateways respond from memory. */
@NullMarked
package com.rechain.dao.platform.lease;

import org.jspecify.annotations.NullMarked;
