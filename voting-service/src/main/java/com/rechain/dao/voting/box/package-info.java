/**
 * Ballot boxes. A box holds a proposal's frozen choices and rules, and the changing status of its
 * vote. {@link com.rechain.dao.voting.box.BallotBoxes} finds a box, and creates it if a request
 * comes before the event. {@link com.rechain.dao.voting.box.BoxRows} has every change of its state
 * and its end.
 *
 * <p>{@code intake} applies the events of other services; {@code proposal} and {@code space} hold
 * their data. {@code electorate} knows who may vote, {@code access} who may look, and {@code
 * candidate} who has withdrawn. {@code ballot} has the contents of a box. {@code kind} describes
 * how kinds of votes differ; {@code meeting} and {@code token} implement it. {@code attendance} and
 * {@code paper} add the attendance and the paper ballots of a meeting.
 */
@NullMarked
package com.rechain.dao.voting.box;

import org.jspecify.annotations.NullMarked;
