# Accepted findings in query plans (full scans, sorts, reads of all partitions), each with the reason.
- statement: AGAINST (? IN BOOLEAN MODE)
  finding: filesort at proposal
  because: A full-text index returns matches without an order, so they are sorted by date. This is slow for words in a tenth of all proposals.
- statement: FROM ballot JOIN ballot_revision revision ON revision.proposal_id = ballot.proposal_id AND revision.voter_id = ballot.voter_id AND revision.revision = ballot.revision WHERE ballot.voter_id = ?
  finding: 16 partitions of ballot
  because: The ballots of a voter are spread over all partitions. Each partition returns the first rows of a page from its index by voter.
- statement: FROM ballot FORCE INDEX (ix_ballot_voter_cast_at) STRAIGHT_JOIN box
  finding: 16 partitions of ballot
  because: The start page has the newest ballots of a voter, which are spread over all partitions in the same way.
- statement: ") page JOIN proposal p ON p.id = page.id"
  finding: filesort at <derived2>
  because: Only sorts one page of at most a hundred rows, after reading their columns.
- statement: "FROM proposal p JOIN proposal_label l ON"
  finding: filesort at proposal
  because: This statement is for labels with more than a thousand proposals. The check uses a rare label, for which the planner reads its proposals and sorts them.
- statement: "FROM proposal_label l JOIN proposal p ON"
  finding: filesort at proposal_label
  because: This statement is only used for labels with at most a thousand proposals, which are sorted by date.
- statement: "p.status = 'PUBLISHED' AND p.outcome IS NULL AND p.ends_at <= ?"
  finding: filesort at proposal
  because: Ended proposals wait a few seconds for their tally, so there are never many.
- statement: "p.status = 'TIMELOCKED' AND p.challenge_ends_at <= ?"
  finding: filesort at proposal
  because: There are never many decided proposals that can be executed now.
- statement: "p.status IN ('TIMELOCKED', 'FALTERED')"
  finding: filesort at proposal
  because: There are never many decided proposals that have not been executed.
- statement: "p.status = 'VETOED' OR p.status = 'CONCLUDED'"
  finding: filesort at proposal
  because: If few proposals have these states, the planner reads them from two ranges of an index and sorts them; otherwise it uses the index by space.
- statement: "AND p.status = ? ORDER BY p.listed_at DESC"
  finding: filesort at proposal
  because: If few proposals have the requested state, the planner reads and sorts them; otherwise it uses the index by space.
- statement: "SELECT user_id, signed_at FROM proposal_signature WHERE proposal_id = ?"
  finding: filesort at proposal_signature
  because: Sorts the signatures of one draft, usually a few dozen.
- statement: "FROM ballot JOIN ballot_revision revision ON"
  finding: 16 partitions of revision
  because: Each row needs only the partition of its proposal; the plan lists all possible partitions.
- statement: "SELECT delegate_id, COUNT(*) AS delegators"
  finding: full scan of
  because: Sums all delegations of a space, once after a change. If most delegations belong to this space, a full scan is the fastest plan.
- statement: "SELECT delegate_id, COUNT(*) AS delegators"
  finding: filesort at <derived
  because: Sorts delegates by received weight, which is computed and therefore not in an index.
- statement: "SELECT s.delegator_id, s.scope, s.effective_at, s.expires_at, p.delegate_id"
  finding: filesort at <derived3>
  because: Sorts the delegations of one user, after finding their newest versions.
- statement: "SELECT s.delegator_id, s.scope, s.effective_at, s.expires_at, p.delegate_id"
  finding: filesort at delegation_part
  because: Groups the delegators of one delegate by user; the index by delegate has a different order.
- statement: "FROM ( SELECT account_id, MAX(effective_at) AS effective_at FROM weight_checkpoint"
  finding: filesort at <derived2>
  because: Sorts one page of five thousand users again, after reading their weights.
- statement: "status = 'PUBLISHED' AND started_at IS NOT NULL AND id > ?"
  finding: filesort at proposal
  because: Lists the running votes, once, when notification-service is installed.
- statement: "FROM box FORCE INDEX (ix_box_state_space_ends_at)"
  finding: filesort at box
  because: Sorts the open votes of one person's spaces. An index in their order would have the votes of all spaces.
- statement: GROUP BY delegate_id ORDER BY received DESC, delegate_id LIMIT
  finding: filesort at token_holding
  because: The sums of delegates are sorted once for each reading and rule, and then kept in memory.
- statement: "FROM space s LEFT JOIN space_listing l ON"
  finding: filesort at
  because: Sorts the public spaces by a computed rank, or by their next count. The first page is cached, and counting runs once a minute.
- statement: "FROM space s LEFT JOIN space_listing l ON"
  finding: full scan of
  because: Needs all public spaces. If most spaces are public, a full scan is the fastest plan.
- statement: "(SELECT COUNT(*) FROM space)"
  finding: full scan of
  because: Counts all spaces and accounts on the replica, when an operator opens the overview.
- statement: ORDER BY ballot.weight DESC
  finding: filesort at ballot
  because: Sorts the ballots of one token vote when a reader opens their list. An index by weight would slow down every ballot.
