/**
 * Access to MySQL and Redis: SQL on the primary, reads from the replica, migrations, the clock of
 * the database, idempotency keys, and announcements between instances.
 */
@NullMarked
package com.rechain.dao.platform.storage;

import org.jspecify.annotations.NullMarked;
