/**
 * The electorate of a vote: who may vote with what weight. It is frozen when voting starts ({@link
 * com.rechain.dao.voting.box.electorate.freeze}); this package shows it, and checks who may see a vote
 * at all. A <i>flow</i> is weight that its owner has delegated, with the path to the delegate who
 * may vote with it.
 */
@NullMarked
package com.rechain.dao.voting.box.electorate;

import org.jspecify.annotations.NullMarked;
