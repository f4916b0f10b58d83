/**
 * Verifies a general meeting. {@link com.rechain.dao.tally.verify.meeting.MeetingVote} checks one
 * vote's archive by itself. {@link com.rechain.dao.tally.verify.meeting.MeetingCheck} checks the
 * whole meeting's archive: it follows each agenda item from the notice to its votes, and compares
 * these with the attendance log ("journal") and the officers.
 */
@NullMarked
package com.rechain.dao.tally.verify.meeting;

import org.jspecify.annotations.NullMarked;
