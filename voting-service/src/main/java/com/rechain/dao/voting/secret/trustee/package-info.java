/**
 * The trustees of a space, and the ceremony in which they generate their key. The server relays
 * their messages and checks the public parts; it never sees their secrets.
 */
@NullMarked
package com.rechain.dao.voting.secret.trustee;

import org.jspecify.annotations.NullMarked;
