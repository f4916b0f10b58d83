/**
 * The rules of a vote, which are frozen when its proposal is published: the voting system and its
 * settings, thresholds, ties, visibility, delegation, and whether ballots can be changed. {@link
 * com.rechain.dao.tally.rules.Rules} is the whole. The other types are its parts, the readers that
 * check them, and the presets of other governance systems.
 */
@NullMarked
package com.rechain.dao.tally.rules;

import org.jspecify.annotations.NullMarked;
