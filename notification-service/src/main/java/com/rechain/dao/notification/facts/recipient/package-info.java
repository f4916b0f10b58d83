/**
 * Finds the recipients of notifications: who can vote, who has not yet, who is mentioned, and their
 * mail addresses.
 */
@NullMarked
package com.rechain.dao.notification.facts.recipient;

import org.jspecify.annotations.NullMarked;
