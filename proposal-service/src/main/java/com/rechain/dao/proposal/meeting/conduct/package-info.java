/**
 * The acts of officers after the notice. Those that need a ballot box or the log arrive through
 * voting-service.
 */
@NullMarked
package com.rechain.dao.proposal.meeting.conduct;

import org.jspecify.annotations.NullMarked;
