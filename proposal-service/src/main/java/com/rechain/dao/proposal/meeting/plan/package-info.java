/** Planning a meeting: its draft, and the notice that completes the rules and locks the agenda. */
@NullMarked
package com.rechain.dao.proposal.meeting.plan;

import org.jspecify.annotations.NullMarked;
