/**
 * How a vote of a meeting differs from an ordinary one: the order of its log records, its
 * electorate, who may cast a ballot, and how it ends.
 */
@NullMarked
package com.rechain.dao.voting.meeting.vote;

import org.jspecify.annotations.NullMarked;
