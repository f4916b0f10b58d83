/**
 * Scheduled tasks. {@code ScheduledWork} starts them once the tables exist. {@code DueWork} finds
 * the tasks that are due and repeats their steps. {@code RetentionScheduler} deletes expired rows.
 */
@NullMarked
package com.rechain.dao.platform.background.schedule;

import org.jspecify.annotations.NullMarked;
