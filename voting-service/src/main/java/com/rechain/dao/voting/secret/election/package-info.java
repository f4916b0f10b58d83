@NullMarked
package com.rechain.dao.voting.secret.election;

import org.jspecify.annotations.NullMarked;
