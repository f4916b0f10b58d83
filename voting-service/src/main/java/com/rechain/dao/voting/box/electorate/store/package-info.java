/** Frozen electorates and their entries, with the SQL that reads them. */
@NullMarked
package com.rechain.dao.voting.box.electorate.store;

import org.jspecify.annotations.NullMarked;
