/**
 * Limits how often passwords can be guessed. {@link
 * com.rechain.dao.user.identity.login.throttle.LoginThrottle} counts failed attempts by account and
 * by client: in Redis for all instances, and in the process while Redis does not answer. {@link
 * com.rechain.dao.user.identity.login.throttle.MailThrottle} limits mails in the same way, and
 * {@link com.rechain.dao.user.identity.login.throttle.CostlyRequestThrottle} downloads of personal
 * data and sign-ins that need a node.
 */
@NullMarked
package com.rechain.dao.user.identity.login.throttle;

import org.jspecify.annotations.NullMarked;
