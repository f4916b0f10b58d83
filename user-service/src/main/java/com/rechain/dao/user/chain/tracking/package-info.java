/**
 * Starts tracking an ERC-20 token when a user enters it, shows the scan's progress, and deletes
 * tokens and readings that are no longer needed.
 */
@NullMarked
package com.rechain.dao.user.chain.tracking;

import org.jspecify.annotations.NullMarked;
