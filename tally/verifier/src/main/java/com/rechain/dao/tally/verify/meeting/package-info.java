/**
 * The checks of a general meeting. {@link com.rechain.dao.tally.verify.meeting.MeetingVote} checks
 * what the archive of one vote shows by itself. {@link
 * com.rechain.dao.tally.verify.meeting.MeetingCheck} takes the archive of the whole meeting: it
 * follows each item from the notice to its votes, and compares these with the journal and the
 * officers.
 */
@NullMarked
package com.rechain.dao.tally.verify.meeting;

import org.jspecify.annotations.NullMarked;
