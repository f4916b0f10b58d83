/**
 * Backups that released versions wrote: the backup program restores one, today's services migrate
 * it, and the API shows every row and file as it was.
 *
 * <p>{@code BackupFile} reads the expected values from the archive, without the code that restores
 * it. Each {@code RowCheck} compares the rows of one table with the API. {@code UnreadTables} gives
 * a reason for every other table that has rows. {@code RunningMeeting} and {@code RunningTokenVote}
 * then continue what was under way during the backup.
 *
 * <p>The tests must hold on any later day. So they compare only what time does not change, and they
 * finish before the services delete old notifications, twelve minutes after their start.
 */
@NullMarked
package com.rechain.dao.e2e.released.backup;

import org.jspecify.annotations.NullMarked;
