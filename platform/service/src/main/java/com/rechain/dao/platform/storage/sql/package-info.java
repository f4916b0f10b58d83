/**
 * Plain SQL for reads and writes that need no entity: the connection, the parameters, the columns,
 * the slots of shards, and the deletion of expired rows.
 */
@NullMarked
package com.rechain.dao.platform.storage.sql;

import org.jspecify.annotations.NullMarked;
