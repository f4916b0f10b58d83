/**
 * What goes into the writer and what comes out: the ballot that a voter casts, its outcome and its
 * receipt.
 */
@NullMarked
package com.rechain.dao.voting.box.ballot;

import org.jspecify.annotations.NullMarked;
