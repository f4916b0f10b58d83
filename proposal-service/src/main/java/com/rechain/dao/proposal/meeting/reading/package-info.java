/** Reading meetings. A full hall asks for the same one at once, so it is answered from memory. */
@NullMarked
package com.rechain.dao.proposal.meeting.reading;

import org.jspecify.annotations.NullMarked;
