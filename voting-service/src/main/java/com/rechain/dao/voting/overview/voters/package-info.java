@NullMarked
package com.rechain.dao.voting.overview.voters;

import org.jspecify.annotations.NullMarked;
