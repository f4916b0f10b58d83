/**
 * Sign-in methods. Features that store passwords, passkeys or provider identities implement {@link
 * com.rechain.dao.user.identity.credential.method.SignInMethod}. Before a credential is removed,
 * {@link com.rechain.dao.user.identity.credential.method.SignInMethods} checks that the user can
 * still sign in.
 */
@NullMarked
package com.rechain.dao.user.identity.credential.method;

import org.jspecify.annotations.NullMarked;
