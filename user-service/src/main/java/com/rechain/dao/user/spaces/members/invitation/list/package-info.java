/**
 * Invites thousands of people at once from a table, as spreadsheets save it. If one line is not
 * valid, no invitation is sent.
 */
@NullMarked
package com.rechain.dao.user.spaces.members.invitation.list;

import org.jspecify.annotations.NullMarked;
