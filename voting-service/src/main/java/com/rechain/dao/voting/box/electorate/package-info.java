/**
 * The electorate of a vote: who may vote with what weight. {@code freeze} writes it when voting
 * starts, {@code store} reads its tables, {@code invitee} admits invited people later, and {@code
 * holder} explains a wallet's standing. This package looks up one voter. A <i>flow</i> is weight
 * that its owner has delegated, with the path to the delegate who may vote with it.
 */
@NullMarked
package com.rechain.dao.voting.box.electorate;

import org.jspecify.annotations.NullMarked;
