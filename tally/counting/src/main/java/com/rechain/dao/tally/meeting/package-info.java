/**
 * The arithmetic of a general meeting, which services and verifiers share. The {@link
 * com.rechain.dao.tally.meeting.Journal} logs check-ins and proxies, {@link
 * com.rechain.dao.tally.meeting.Attendance} derives who is present or represented, and an {@link
 * com.rechain.dao.tally.meeting.Urn} adds paper totals to a count. {@link
 * com.rechain.dao.tally.meeting.MeetingOrder} says which step may come next.
 */
@NullMarked
package com.rechain.dao.tally.meeting;

import org.jspecify.annotations.NullMarked;
