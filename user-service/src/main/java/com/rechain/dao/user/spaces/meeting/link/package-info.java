/**
 * The personal links to a meeting. A link sent by mail is derived from the member's ballot link
 * row. A code printed in a letter has its own such row, and is exchanged for a link. A link is
 * exchanged for an access token, as often as needed.
 */
@NullMarked
package com.rechain.dao.user.spaces.meeting.link;

import org.jspecify.annotations.NullMarked;
