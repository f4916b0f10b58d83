@NullMarked
package com.rechain.dao.voting.counting.closing;

import org.jspecify.annotations.NullMarked;
