/** Reads from a replica that never show a caller older data than it has already seen. */
@NullMarked
package com.rechain.dao.platform.storage.replica;

import org.jspecify.annotations.NullMarked;
