/**
 * Sending webhooks. They are signed with a key of their space, which its admins can read, and go
 * only to public IP addresses.
 */
@NullMarked
package com.rechain.dao.proposal.proposal.execution.webhook;

import org.jspecify.annotations.NullMarked;
