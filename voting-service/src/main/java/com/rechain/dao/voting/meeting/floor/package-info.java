/**
 * The state of a meeting that all its pages show: the current item, the votes and the attendance.
 */
@NullMarked
package com.rechain.dao.voting.meeting.floor;

import org.jspecify.annotations.NullMarked;
