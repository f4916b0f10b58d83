/**
 * Who a person is: accounts, passwords, sessions, tokens, second factors, providers and the links
 * in mails. It knows nothing about spaces.
 *
 * <p>{@link com.rechain.dao.user.identity.registration} creates an account with a password. {@link
 * com.rechain.dao.user.identity.login.LoginResource} checks the password on the bounded {@link
 * com.rechain.dao.user.identity.password.HashPool}, starts a {@link
 * com.rechain.dao.user.identity.session session}, and responds with an access {@link
 * com.rechain.dao.user.identity.token token} that every service can verify. Programs get theirs for
 * a {@link com.rechain.dao.user.identity.programtoken token of their own}.
 *
 * <p>An account with a {@link com.rechain.dao.user.identity.secondfactor second factor} needs more
 * than the password: see {@link com.rechain.dao.user.identity.twostep}. A {@link
 * com.rechain.dao.user.identity.passkey passkey} alone is enough. People can also sign in with
 * their organization's provider: see {@link com.rechain.dao.user.identity.oidc}. A {@link
 * com.rechain.dao.user.identity.wallet wallet} is an account of its own, without any of these.
 *
 * <p>An {@link com.rechain.dao.user.identity.address address} proves nothing until its holder has
 * used the {@link com.rechain.dao.user.identity.link link} that was mailed there. Links also reset
 * passwords and change addresses. notification-service sends the mails.
 */
@NullMarked
package com.rechain.dao.user.identity;

import org.jspecify.annotations.NullMarked;
