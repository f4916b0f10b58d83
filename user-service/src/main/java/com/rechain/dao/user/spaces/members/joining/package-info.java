/**
 * Requests to join a space. {@link com.rechain.dao.user.spaces.members.joining.JoinRequestResource}
 * lets people ask, and owners and admins admit or refuse them.
 */
@NullMarked
package com.rechain.dao.user.spaces.members.joining;

import org.jspecify.annotations.NullMarked;
