@NullMarked
package com.rechain.dao.voting.casting.stored;

import org.jspecify.annotations.NullMarked;
