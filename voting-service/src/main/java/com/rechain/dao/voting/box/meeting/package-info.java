/**
 * The meeting that a box belongs to: a copy of its agenda, and the journal of attendance and
 * proxies. {@link com.rechain.dao.voting.box.meeting.MeetingFloors} reads both, and logs the steps
 * of each new copy.
 *
 * <p>A meeting and its votes may be in different shards. Never read one in a transaction of the
 * other.
 */
@NullMarked
package com.rechain.dao.voting.box.meeting;

import org.jspecify.annotations.NullMarked;
