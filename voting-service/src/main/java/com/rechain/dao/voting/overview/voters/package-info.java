/**
 * Lists the people of one vote: its electorate for members, and the turnout and missing voters for
 * notification-service.
 */
@NullMarked
package com.rechain.dao.voting.overview.voters;

import org.jspecify.annotations.NullMarked;
