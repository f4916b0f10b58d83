/** Backs up and restores the local platform by running the {@code backup} module. */
@NullMarked
package com.rechain.dao.devstack.backup;

import org.jspecify.annotations.NullMarked;
