/** Stores certified results, and serves them as JSON, as tables and as vote files. */
@NullMarked
package com.rechain.dao.voting.counting.result;

import org.jspecify.annotations.NullMarked;
