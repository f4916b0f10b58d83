/**
 * The OpenID Connect identities that are linked to accounts. An identity belongs to one account,
 * and an account can have several. {@link
 * com.rechain.dao.user.identity.oidc.identity.IdentityResource} adds and removes the caller's
 * identities.
 */
@NullMarked
package com.rechain.dao.user.identity.oidc.identity;

import org.jspecify.annotations.NullMarked;
