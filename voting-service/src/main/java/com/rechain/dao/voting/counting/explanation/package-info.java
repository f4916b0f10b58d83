/**
 * Explains a certified result, from its document and its rules. {@link
 * com.rechain.dao.voting.counting.explanation.Explanation} turns the document into steps: how many
 * voted, the scores, how the system came to them, every threshold, what decided, the outcome. Each
 * {@link com.rechain.dao.voting.counting.explanation.Step} has a code and the numbers and names
 * that its English sentence is made of, so that a client can say it in another language.
 * docs/formats/explanation.md lists the codes for translators.
 */
@NullMarked
package com.rechain.dao.voting.counting.explanation;

import org.jspecify.annotations.NullMarked;
