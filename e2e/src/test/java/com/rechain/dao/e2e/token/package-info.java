/** Token communities on the whole platform, with a local chain. */
@NullMarked
package com.rechain.dao.e2e.token;

import org.jspecify.annotations.NullMarked;
