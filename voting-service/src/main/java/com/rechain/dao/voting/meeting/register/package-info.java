/** The register of a space's members, and the attendance and quorum that are computed from it. */
@NullMarked
package com.rechain.dao.voting.meeting.register;

import org.jspecify.annotations.NullMarked;
