/**
 * Enters paper ballots and shows of hands under a two-person rule: one officer writes the sheet of
 * a vote and hands it over, and a second one confirms that version.
 *
 * <p>{@link com.rechain.dao.voting.meeting.sheet.TellerSheetCheck} has the rules. {@link
 * com.rechain.dao.voting.meeting.sheet.TellerSheetService} stores edits, and {@link
 * com.rechain.dao.voting.meeting.sheet.PaperLetters} enters a postal letter on all sheets. {@link
 * com.rechain.dao.voting.meeting.sheet.TellerSheetLifecycle} logs the sheet and stores its ballots
 * in one transaction.
 */
@NullMarked
package com.rechain.dao.voting.meeting.sheet;

import org.jspecify.annotations.NullMarked;
