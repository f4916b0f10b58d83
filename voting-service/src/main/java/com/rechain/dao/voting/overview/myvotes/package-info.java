/**
 * A person's votes in all spaces: those that await a ballot, have one, or are not open to the
 * person.
 *
 * <p>Only few of all open votes concern a person. {@link
 * com.rechain.dao.voting.overview.myvotes.VoterSpaces} therefore stores in which spaces a person
 * has had a vote, and the lists look only there.
 */
@NullMarked
package com.rechain.dao.voting.overview.myvotes;

import org.jspecify.annotations.NullMarked;
