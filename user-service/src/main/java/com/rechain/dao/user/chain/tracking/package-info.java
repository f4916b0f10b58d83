/**
 * Begins to read a token when a person names it, shows the progress, and deletes tokens and
 * readings that are no longer needed.
 */
@NullMarked
package com.rechain.dao.user.chain.tracking;

import org.jspecify.annotations.NullMarked;
