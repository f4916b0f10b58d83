/**
 * Dumps schemas from consistent snapshots, and restores them. A table becomes SQL statements, one
 * per line, which the MySQL and MariaDB clients can run too.
 *
 * <p>{@link com.rechain.dao.backup.database.OutboxLeases} keeps the services from sending events
 * while {@link com.rechain.dao.backup.database.SchemaSnapshot}s are opened in the order of {@link
 * com.rechain.dao.services.Schema}. So no snapshot contains the effect of an event that the
 * snapshot of its sender lacks.
 */
@NullMarked
package com.rechain.dao.backup.database;

import org.jspecify.annotations.NullMarked;
