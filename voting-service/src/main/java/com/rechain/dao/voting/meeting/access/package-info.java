/** Decides who may see a meeting's live state (its floor), and who may act in the meeting. */
@NullMarked
package com.rechain.dao.voting.meeting.access;

import org.jspecify.annotations.NullMarked;
