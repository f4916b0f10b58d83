/**
 * Reports ended sessions to the gateway and the services, so that they refuse those sessions'
 * access tokens.
 */
@NullMarked
package com.rechain.dao.user.identity.session.ended;

import org.jspecify.annotations.NullMarked;
