/**
 * Signs in a user who has authenticated at the provider. The first sign-in creates an account from
 * the provider's claims.
 */
@NullMarked
package com.rechain.dao.user.identity.oidc.signin;

import org.jspecify.annotations.NullMarked;
