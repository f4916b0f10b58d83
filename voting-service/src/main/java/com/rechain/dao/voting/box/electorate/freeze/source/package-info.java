/**
 * The sources of voters and weights: {@code MemberSource} reads the members of a space, and {@code
 * HolderSource} the holders of a token. Both page user-service, resolve delegations into flows, and
 * pass the rows to an {@code ElectorateSink}.
 */
@NullMarked
package com.rechain.dao.voting.box.electorate.freeze.source;

import org.jspecify.annotations.NullMarked;
