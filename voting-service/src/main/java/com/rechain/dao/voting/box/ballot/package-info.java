/**
 * The types that casting, counting and secret votes share: a ballot, its outcome and its receipt,
 * and the sums of the stored ballots.
 */
@NullMarked
package com.rechain.dao.voting.box.ballot;

import org.jspecify.annotations.NullMarked;
