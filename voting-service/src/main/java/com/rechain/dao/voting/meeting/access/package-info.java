/** Decides who may see a meeting's floor, and who may act on it. */
@NullMarked
package com.rechain.dao.voting.meeting.access;

import org.jspecify.annotations.NullMarked;
