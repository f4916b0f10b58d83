/** The proposals behind the votes of meetings. No other meeting code uses the proposal entity. */
@NullMarked
package com.rechain.dao.proposal.proposal.lifecycle.meeting;

import org.jspecify.annotations.NullMarked;
