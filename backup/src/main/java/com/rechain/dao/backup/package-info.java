/**
 * Backs up the running platform, and restores it: databases, events in transit, and uploaded files.
 * {@link com.rechain.dao.backup.PlatformBackup} and {@link com.rechain.dao.backup.PlatformRestore}
 * show the steps; ADR 0055 says why they are enough.
 */
@NullMarked
package com.rechain.dao.backup;

import org.jspecify.annotations.NullMarked;
