/**
 * The public API for counting votes. Build {@link com.rechain.dao.tally.api.VoteRules}, add each
 * {@link com.rechain.dao.tally.api.Ballot} to a {@link com.rechain.dao.tally.api.BallotBox}, and
 * ask the box for the {@link com.rechain.dao.tally.api.VoteResult}. Options are numbered from 1.
 *
 * <p>The API can grow without breaking programs: it has no public constructor, record, enum or
 * sealed type, and its interfaces gain only default methods. Its signatures use only this package
 * and the JDK. Public types and members of other packages are internal if they are newer than the
 * release {@code 84c56053}.
 */
@NullMarked
package com.rechain.dao.tally.api;

import org.jspecify.annotations.NullMarked;
