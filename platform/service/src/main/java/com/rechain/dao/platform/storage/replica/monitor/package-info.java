/** Measures how far the replica is behind the primary. */
@NullMarked
package com.rechain.dao.platform.storage.replica.monitor;

import org.jspecify.annotations.NullMarked;
