/** Stores the tokens that are read, with every address that their logs have named. */
@NullMarked
package com.rechain.dao.user.chain.token;

import org.jspecify.annotations.NullMarked;
