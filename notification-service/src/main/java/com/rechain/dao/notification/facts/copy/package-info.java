/** The local copy of spaces, members, proposals and delegations. Events keep it up to date. */
@NullMarked
package com.rechain.dao.notification.facts.copy;

import org.jspecify.annotations.NullMarked;
