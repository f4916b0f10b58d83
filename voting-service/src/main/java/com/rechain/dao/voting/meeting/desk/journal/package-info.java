/**
 * The rules of a meeting's journal of attendance: check-ins, proxies, and how an entry is undone.
 */
@NullMarked
package com.rechain.dao.voting.meeting.desk.journal;

import org.jspecify.annotations.NullMarked;
