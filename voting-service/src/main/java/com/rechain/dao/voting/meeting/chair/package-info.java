/**
 * The chair's acts: calling an item, opening a vote, moving its end, and ending the meeting. None
 * waits for an event or a scheduler.
 */
@NullMarked
package com.rechain.dao.voting.meeting.chair;

import org.jspecify.annotations.NullMarked;
