/**
 * The officers' actions after a meeting's invitation is sent. Actions that involve a ballot box or
 * the public log arrive through voting-service.
 */
@NullMarked
package com.rechain.dao.proposal.meeting.conduct;

import org.jspecify.annotations.NullMarked;
