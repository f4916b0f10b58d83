/**
 * The close of a meeting: logs its minutes, and serves the facts for them, for the closing mail and
 * for the archive.
 */
@NullMarked
package com.rechain.dao.voting.meeting.record;

import org.jspecify.annotations.NullMarked;
