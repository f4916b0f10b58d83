/** The tables of the public log. */
@NullMarked
package com.rechain.dao.voting.log.store;

import org.jspecify.annotations.NullMarked;
