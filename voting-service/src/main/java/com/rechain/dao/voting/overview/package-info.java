/**
 * Shows votes to people and to other services. {@code myvotes} lists the votes of one person, and
 * {@code voters} the people of one vote. {@code summary} has the figures for lists of proposals,
 * and {@code stream} sends tallies live. {@code personaldata} exports a person's data.
 */
@NullMarked
package com.rechain.dao.voting.overview;

import org.jspecify.annotations.NullMarked;
