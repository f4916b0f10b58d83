/**
 * Merkle trees over SHA-256 as in RFC 6962, and the tiles of C2SP tlog-tiles in which a large one
 * is published. The root of a tree commits to an electorate, or to the public log. A proof shows
 * that one entry belongs to it.
 */
@NullMarked
package com.rechain.dao.tally.log;

import org.jspecify.annotations.NullMarked;
