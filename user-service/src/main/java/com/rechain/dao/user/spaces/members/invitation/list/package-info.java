/**
 * Invites thousands of people at once from a spreadsheet. If one line is not valid, no invitation
 * is sent, unless the uploader chose to skip invalid rows.
 */
@NullMarked
package com.rechain.dao.user.spaces.members.invitation.list;

import org.jspecify.annotations.NullMarked;
