@NullMarked
package com.rechain.dao.voting.overview;

import org.jspecify.annotations.NullMarked;
