/**
 * Finishes a meeting: logs its minutes, and serves its archive and the facts for the minutes and
 * the closing mail.
 */
@NullMarked
package com.rechain.dao.voting.meeting.record;

import org.jspecify.annotations.NullMarked;
