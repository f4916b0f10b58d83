/**
 * Scheduled tasks: they begin once the tables exist, and share one statement that finds out which
 * of them are due.
 */
@NullMarked
package com.rechain.dao.platform.background.schedule;

import org.jspecify.annotations.NullMarked;
