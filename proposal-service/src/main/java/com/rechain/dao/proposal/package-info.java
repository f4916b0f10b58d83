/**
 * proposal-service: proposals, from the first draft to the last action.
 *
 * <p>A member writes and edits a draft ({@link
 * com.rechain.dao.proposal.proposal.draft.DraftService}), and each wording is stored. Publishing it
 * ({@link com.rechain.dao.proposal.proposal.lifecycle.publishing.PublishService}) freezes the rules
 * and sends an event to voting-service. {@link
 * com.rechain.dao.proposal.proposal.lifecycle.voting.StartScheduler} announces the start of the
 * vote. voting-service sends events when the electorate is frozen and when the result is certified
 * ({@link com.rechain.dao.proposal.proposal.lifecycle.voting.VotingEventHandler}). After a success,
 * {@link com.rechain.dao.proposal.proposal.execution.ExecutionScheduler} carries out the actions.
 *
 * <p>A general meeting ({@link com.rechain.dao.proposal.meeting}) publishes a proposal for each of
 * its votes. {@link com.rechain.dao.proposal.proposal.lifecycle.kind} says how such votes, and
 * those in token spaces, differ from ordinary ones.
 *
 * <p>One function decides the state of a proposal at an instant: {@link
 * com.rechain.dao.proposal.proposal.state.ProposalState#at}. Reads come from the replica: single
 * proposals ({@link com.rechain.dao.proposal.search.ProposalReads}), lists ({@link
 * com.rechain.dao.proposal.search.ProposalSearch}) and comments ({@link
 * com.rechain.dao.proposal.comment.CommentReads}).
 */
@NullMarked
package com.rechain.dao.proposal;

import org.jspecify.annotations.NullMarked;
