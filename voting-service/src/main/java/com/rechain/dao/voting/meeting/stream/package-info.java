/**
 * The live stream of a meeting. An instance has one {@link
 * com.rechain.dao.voting.meeting.stream.MeetingFloorFeed} for each watched meeting, which reads
 * once for all its viewers. Limits, heartbeats and slow clients are handled in {@code
 * overview.stream}.
 */
@NullMarked
package com.rechain.dao.voting.meeting.stream;

import org.jspecify.annotations.NullMarked;
