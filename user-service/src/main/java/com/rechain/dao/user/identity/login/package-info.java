/**
 * Signing in by password. {@link com.rechain.dao.user.identity.login.throttle} limits the guessing
 * of passwords. {@link com.rechain.dao.user.identity.login.SecondFactorChallenges} decides whether
 * the password is enough. {@link com.rechain.dao.user.identity.login.cookie} keeps people signed
 * in.
 */
@NullMarked
package com.rechain.dao.user.identity.login;

import org.jspecify.annotations.NullMarked;
