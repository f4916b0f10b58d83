/** What services and gateways need to answer from memory: the lease, and the messages under it. */
@NullMarked
package com.rechain.dao.platform.lease;

import org.jspecify.annotations.NullMarked;
