/** Asks the other services for voters, results and the rights of admins. */
@NullMarked
package com.rechain.dao.notification.facts.client;

import org.jspecify.annotations.NullMarked;
