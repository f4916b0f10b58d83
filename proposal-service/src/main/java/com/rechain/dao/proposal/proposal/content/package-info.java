/**
 * The content of a proposal: its texts, voting system, rules and voting window, and the space
 * settings that it was published under. The converters store these in columns.
 */
@NullMarked
package com.rechain.dao.proposal.proposal.content;

import org.jspecify.annotations.NullMarked;
