/**
 * What a person needs to know of all votes in all spaces: which ones await their ballot, and on
 * which ones they have voted. Also tells other services who has not voted on a proposal.
 *
 * <p>Only few of all open votes concern a person. {@link com.rechain.dao.voting.overview.myvotes.VoterSpaces}
 * therefore stores in which spaces a person has had a vote, and the lists look only there.
 */
@NullMarked
package com.rechain.dao.voting.overview.myvotes;

import org.jspecify.annotations.NullMarked;
