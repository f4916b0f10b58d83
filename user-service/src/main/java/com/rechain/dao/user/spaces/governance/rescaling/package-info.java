/**
 * Changes the decimals of a space. {@code WeightRescaling} converts the weights of members,
 * invitations and settings in one transaction, or refuses with the cause.
 */
@NullMarked
package com.rechain.dao.user.spaces.governance.rescaling;

import org.jspecify.annotations.NullMarked;
