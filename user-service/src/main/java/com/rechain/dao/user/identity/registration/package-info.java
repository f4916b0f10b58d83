/** Creates an account with a password, and asks the user to confirm the email address. */
@NullMarked
package com.rechain.dao.user.identity.registration;

import org.jspecify.annotations.NullMarked;
