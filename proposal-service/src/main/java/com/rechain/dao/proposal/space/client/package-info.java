/** Calls user-service to carry out the actions that change roles and settings. */
@NullMarked
package com.rechain.dao.proposal.space.client;

import org.jspecify.annotations.NullMarked;
