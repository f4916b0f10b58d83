/**
 * The votes of a space as an iCalendar feed (RFC 5545), which calendar apps subscribe to. Such apps
 * cannot sign in. For a private space, each member can therefore get a secret URL, which works as
 * long as they are a member.
 */
@NullMarked
package com.rechain.dao.proposal.calendar;

import org.jspecify.annotations.NullMarked;
