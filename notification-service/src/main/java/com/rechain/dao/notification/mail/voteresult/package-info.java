/** Puts the certified result of a vote into words and numbers, for every voting system. */
@NullMarked
package com.rechain.dao.notification.mail.voteresult;

import org.jspecify.annotations.NullMarked;
