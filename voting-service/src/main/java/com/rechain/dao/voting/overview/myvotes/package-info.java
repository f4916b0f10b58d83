/**
 * Lists a person's votes in all spaces: pending, already voted on, or not eligible.
 *
 * <p>Few of all open votes concern any one person. {@link
 * com.rechain.dao.voting.overview.myvotes.VoterSpaces} therefore records the spaces in which a
 * person has been a voter, and the lists search only those.
 */
@NullMarked
package com.rechain.dao.voting.overview.myvotes;

import org.jspecify.annotations.NullMarked;
