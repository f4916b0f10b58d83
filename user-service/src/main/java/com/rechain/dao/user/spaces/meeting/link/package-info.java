/**
 * The personal links to a meeting. The link of a mail is computed from the member's row for ballot
 * links. The code of a letter has such a row of its own, and is exchanged for its link. A link is
 * exchanged for an access token, as often as needed.
 */
@NullMarked
package com.rechain.dao.user.spaces.meeting.link;

import org.jspecify.annotations.NullMarked;
