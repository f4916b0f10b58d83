/** Numbers and tables as the terminal shows them. */
@NullMarked
package com.rechain.dao.perf.text;

import org.jspecify.annotations.NullMarked;
