@NullMarked
package com.rechain.dao.voting.counting;

import org.jspecify.annotations.NullMarked;
