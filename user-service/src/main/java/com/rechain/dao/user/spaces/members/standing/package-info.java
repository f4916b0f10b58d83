/** Lets notification-service check who is a member, applicant or invitee before it sends mail. */
@NullMarked
package com.rechain.dao.user.spaces.members.standing;

import org.jspecify.annotations.NullMarked;
