@NullMarked
package com.rechain.dao.voting.box.electorate.store;

import org.jspecify.annotations.NullMarked;
