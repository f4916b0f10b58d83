/**
 * General meetings. Admins write a draft and send its notice ({@code plan}). Members amend its
 * items ({@code amendment}). voting-service opens each vote for the chair, which publishes a new
 * proposal ({@code vote}). Officers add items, write notes and finish the minutes ({@code
 * conduct}).
 *
 * <p>Each use case edits a {@link com.rechain.dao.proposal.meeting.MeetingChange} under the lock of
 * the meeting. A refusal is thrown, because it must roll back the proposals that the use case has
 * published so far.
 */
@NullMarked
package com.rechain.dao.proposal.meeting;

import org.jspecify.annotations.NullMarked;
