/**
 * Checks members in and out, and keeps their proxies. {@link
 * com.rechain.dao.voting.meeting.desk.journal.JournalChange} has the rules.
 */
@NullMarked
package com.rechain.dao.voting.meeting.desk;

import org.jspecify.annotations.NullMarked;
