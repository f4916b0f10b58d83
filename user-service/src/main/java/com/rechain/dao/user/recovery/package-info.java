/**
 * Passwords for people who know none: by a link in a mail if it was forgotten, and after a sign-in
 * if the account never had one.
 */
@NullMarked
package com.rechain.dao.user.recovery;

import org.jspecify.annotations.NullMarked;
