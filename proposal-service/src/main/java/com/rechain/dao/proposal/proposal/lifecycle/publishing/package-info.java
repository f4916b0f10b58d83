/** Publishing a draft: the checks, and the freezing of its wording, rules and space settings. */
@NullMarked
package com.rechain.dao.proposal.proposal.lifecycle.publishing;

import org.jspecify.annotations.NullMarked;
