/**
 * The lease of an electorate, which lets only one instance write it, and the writes that renew it.
 */
@NullMarked
package com.rechain.dao.voting.box.electorate.freeze.lease;

import org.jspecify.annotations.NullMarked;
