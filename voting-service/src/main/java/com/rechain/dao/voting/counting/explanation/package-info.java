/**
 * Explains a certified result, from its document and its rules. {@link
 * com.rechain.dao.voting.counting.explanation.Explanation} turns the document into steps: turnout,
 * scores, how the system computed them, each threshold, the deciding reason, and the outcome. Each
 * {@link com.rechain.dao.voting.counting.explanation.Step} has a code and the numbers and names in
 * its English sentence, so that a client can translate it. docs/formats/explanation.md lists the
 * codes for translators.
 */
@NullMarked
package com.rechain.dao.voting.counting.explanation;

import org.jspecify.annotations.NullMarked;
