/**
 * The sources of voters and weights. The {@code WeightSource} of a vote's kind opens an {@code
 * ElectorateSource}, which pages user-service, resolves delegations into flows, and passes the rows
 * to an {@code ElectorateSink}. {@code MemberSource} does that for the members of a space.
 */
@NullMarked
package com.rechain.dao.voting.box.electorate.freeze.source;

import org.jspecify.annotations.NullMarked;
