/**
 * Amendments: a member proposes a whole new text for an item, and the chair or a vote decides on
 * it.
 */
@NullMarked
package com.rechain.dao.proposal.meeting.amendment;

import org.jspecify.annotations.NullMarked;
