/**
 * The chair's actions: calling an item, opening a vote, moving its end, and ending the meeting.
 * Each takes effect at once, without waiting for an event or a scheduler.
 */
@NullMarked
package com.rechain.dao.voting.meeting.chair;

import org.jspecify.annotations.NullMarked;
