/**
 * Stores the <i>sheet</i> on which tellers enter paper ballots or a show of hands. A named sheet
 * has a choice for each voter. An <i>urn</i> lists only the participants and a total for each
 * option. {@code meeting.sheet} checks and confirms sheets.
 */
@NullMarked
package com.rechain.dao.voting.box.paper;

import org.jspecify.annotations.NullMarked;
