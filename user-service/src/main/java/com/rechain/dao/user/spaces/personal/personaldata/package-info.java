/**
 * The personal data that spaces store: the sections of the downloadable archive, and the erasure of
 * addresses and texts when an account is closed or an invitation is old.
 */
@NullMarked
package com.rechain.dao.user.spaces.personal.personaldata;

import org.jspecify.annotations.NullMarked;
