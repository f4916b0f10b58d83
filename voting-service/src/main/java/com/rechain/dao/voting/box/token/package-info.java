/** The properties and settings of token votes. Their steps are in {@code voting.token}. */
@NullMarked
package com.rechain.dao.voting.box.token;

import org.jspecify.annotations.NullMarked;
