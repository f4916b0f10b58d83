/**
 * Finds out how fresh the data for a request must be: callers always read their own writes,
 * although the replica may be behind.
 */
@NullMarked
package com.rechain.dao.platform.storage.replica.freshness;

import org.jspecify.annotations.NullMarked;
