/**
 * The trustees of a space, and the ceremony in which they make their key. The server passes their
 * messages on and checks what is public in them; it never has a secret of theirs.
 */
@NullMarked
package com.rechain.dao.voting.secret.trustee;

import org.jspecify.annotations.NullMarked;
