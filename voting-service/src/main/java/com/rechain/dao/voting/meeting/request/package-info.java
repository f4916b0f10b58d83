/** Checks of request fields that the desk, the chair and the tellers share. */
@NullMarked
package com.rechain.dao.voting.meeting.request;

import org.jspecify.annotations.NullMarked;
