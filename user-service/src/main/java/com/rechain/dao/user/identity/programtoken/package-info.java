/**
 * API tokens that users create for their programs. A program token has a name, a scope and an
 * expiry, and is shown once. A program exchanges it for short-lived access tokens with a scope
 * claim, which the services verify like users' access tokens.
 */
@NullMarked
package com.rechain.dao.user.identity.programtoken;

import org.jspecify.annotations.NullMarked;
