/**
 * Runs general meetings. proposal-service owns the agenda; {@code box.meeting} keeps a copy of it,
 * and the journal of attendance. The <i>floor</i> is a meeting's live state.
 *
 * <p>{@code access} checks a caller's office. {@code desk} writes the journal, and {@code chair}
 * opens and closes votes. {@code floor} reads the state that all pages show, and {@code stream}
 * sends it. {@code vote} adapts the steps of an ordinary vote. The other packages take paper
 * ballots and write the minutes' record and archive.
 */
@NullMarked
package com.rechain.dao.voting.meeting;

import org.jspecify.annotations.NullMarked;
