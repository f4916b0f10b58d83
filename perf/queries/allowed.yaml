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
  finding: 16 partitions of ballot_revision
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
- statement: "FROM log_queue WHERE queued_at <"
  finding: full scan of log_queue
  because: Stops at the first row that has waited a second, so it reads at most the rows of one second.
- statement: "FROM outbox ORDER BY sequence LIMIT"
  finding: filesort at outbox
  because: MySQL sorts the outbox while it is nearly empty. There is an index in this order for a backlog.
- statement: "FROM log_key WHERE lane = 0"
  finding: filesort at log_key
  because: Sorts the few keys that have signed the log.
- statement: "INSERT IGNORE INTO known_space_name"
  finding: full scan of known_space_name
  because: MySQL shows the target of an insert as a scan; it is not read.
- statement: "LEFT JOIN electorate_entry entry ON entry.proposal_id = box.proposal_id AND entry.voter_id = ?"
  finding: 16 partitions of
  because: Each row needs only the partition of its proposal; the plan lists all possible partitions.
- statement: "FROM electorate_entry entry FORCE INDEX (PRIMARY) LEFT JOIN ballot FORCE INDEX (PRIMARY)"
  finding: 16 partitions of ballot
  because: Each row needs only the partition of its proposal; the plan lists all possible partitions.
- statement: "FROM ballot STRAIGHT_JOIN box ON"
  finding: 16 partitions of ballot
  because: The ballots of a voter are spread over all partitions. Each returns the first rows of a page from its index by voter.
- statement: "AND ballot.weight <= ? AND (ballot.weight < ?"
  finding: full scan of ballot
  because: Needs all ballots of the vote. If they fill most of their partition, a scan of that partition is the fastest plan.
- statement: "WHERE state IN ('CLOSED', 'CANCELED') AND NOT rehearsal AND space_id = ?"
  finding: filesort at box
  because: Sorts the votes of one space in the period of an audit, from two ranges of an index.
- statement: "FROM box WHERE state = 'OPEN' ORDER BY ends_at LIMIT"
  finding: filesort at box
  because: MySQL sorts the open votes while they are fewer than the limit, when it needs all of them anyway.
- statement: "FROM electorate_flow WHERE proposal_id = ? AND"
  finding: filesort at electorate_flow
  because: MySQL sorts the flows of a vote that has very few, as the seeded ones do. There is an index in each order.
- statement: "WHERE space_id = ? AND status IN ('SIGNING', 'PUBLISHED') ORDER BY number"
  finding: filesort at proposal
  because: Sorts the undecided proposals of one space, whose number is limited.
- statement: "SELECT id FROM proposal WHERE author_id = ? AND id > ?"
  finding: filesort at
  because: Sorts the proposals of one author, for the download of that person's data.
- statement: ") page JOIN proposal p ON p.id = page.id"
  finding: filesort at <derived
  because: Only sorts the rows of one page, or merges two pages.
- statement: "FROM proposal_sort_history past"
  finding: filesort at proposal_sort_history
  because: Sorts the proposals whose sort key has changed since the reader got the first page.
- statement: "FROM proposal p JOIN proposal_label l ON"
  finding: full scan of index ix_proposal_listed_at
  because: This statement is for labels with more than a thousand proposals, and stops after a page. The check uses a label that none has.
- statement: "WHERE p.author_id = ? AND p.status = ?"
  finding: filesort at proposal
  because: Sorts the drafts of one author by their end.
- statement: "WHERE mail_id IN (?+) ORDER BY created_at"
  finding: filesort at notification
  because: Sorts the notifications of the mails that are being written.
- statement: ") AS page LEFT JOIN space ON"
  finding: filesort at <derived
  because: Only sorts one page again, after adding the names of spaces and proposals.
- statement: "ORDER BY balance DESC, holder_id LIMIT"
  finding: filesort at token_holding
  because: The largest holders are found range by range, once for each reading and rule, and then kept in memory.
- statement: "AND token_contract = ? ORDER BY id DESC"
  finding: filesort at space
  because: Sorts the few spaces of one token.
- statement: "WHERE a.wallet_address = ? ORDER BY"
  finding: filesort at account
  because: Sorts the accounts of one address, at most one for each chain.
- statement: "SELECT DISTINCT space_id FROM invitation WHERE state = 'PENDING'"
  finding: full scan of index
  because: Finds all spaces with pending invitations, every six hours. It reads only the index.
- statement: "AND i.mail_state IN ('DELAYED'"
  finding: filesort at invitation
  because: Sorts the invitations of one space whose mail has not arrived.
- statement: "AND i.state = 'PENDING' AND i.expires_at <= ? ORDER BY"
  finding: filesort at invitation
  because: If few invitations of the space have expired, the planner reads and sorts them.
- statement: "own STRAIGHT_JOIN invitation ON"
  finding: filesort at <derived
  because: Sorts the invitations of one person, for the download of that person's data.
- statement: "(i.account_id = ? OR i.mailbox = ?) AND i.id < ?"
  finding: filesort at invitation
  because: Sorts the invitations of one person, from two indexes.
- statement: "WHERE space_id = ? AND answered_by = ? AND state IN"
  finding: filesort at invitation
  because: Sorts the invitations that one person has answered in one space.
- statement: "AND i.answered_at > ? AND m.state = 'ACTIVE' ORDER BY"
  finding: filesort at invitation
  because: Needs all invitations that were accepted since a vote began, and sorts them once.
- statement: "AND (state <> 'REVOKED' OR end_reason = 'REPLACED') ORDER BY id DESC"
  finding: filesort at invitation
  because: Needs all open invitations of the space, and sorts them once.
- statement: "WHERE account_id = ? AND id > ? ORDER BY id LIMIT 500"
  finding: filesort at
  because: Sorts the few rows of one person, for the download of that person's data.
- statement: "WHERE m.account_id = ? AND m.space_id > ? ORDER BY m.space_id LIMIT 500"
  finding: filesort at membership
  because: Sorts the memberships of one person, for the download of that person's data.
- statement: "WHERE (space_id, person_id) > (?+) ORDER BY"
  finding: filesort at
  because: Sorts the register entries of one person, for the download of that person's data.
- statement: "FROM account WHERE successor_id = ?"
  finding: filesort at account
  because: Sorts the few members without an address whose membership one person has taken over.
- statement: "FROM program_token WHERE account_id = ? AND revoked_at IS NULL"
  finding: filesort at program_token
  because: Sorts the valid tokens of one person, whose number is limited.
- statement: "ORDER BY c.effective_at DESC LIMIT 1"
  finding: filesort at weight_checkpoint
  because: MySQL sorts the few checkpoints of one member in a correlated subquery, after finding them by the primary key.
- statement: "ORDER BY s.effective_at DESC LIMIT 1"
  finding: filesort at weight_scale
  because: MySQL sorts the few scales of one space in a correlated subquery, after finding them by the primary key.
- statement: "ORDER BY scale.effective_at DESC LIMIT 1"
  finding: filesort at roster
  because: MariaDB sorts the few scales of one space.
- statement: "ORDER BY settings.version DESC LIMIT 1"
  finding: filesort at space
  because: MariaDB sorts the versions of one space's settings.
- statement: "p.space_id = ? AND p.status <> ? AND p.status = 'PUBLISHED' AND p.outcome IS NULL AND p.ends_at > ?"
  finding: filesort at proposal
  because: If a space has few undecided proposals, MySQL reads and sorts them. Their number is limited.
- statement: "p.space_id = ? AND p.author_id <> ? AND p.status <> ? AND p.status = 'PUBLISHED' AND p.outcome IS NULL AND p.ends_at > ?"
  finding: filesort at proposal
  because: If a space has few undecided proposals, MySQL reads and sorts them. Their number is limited.
- statement: "ORDER BY w.effective_at DESC LIMIT 1"
  finding: filesort at weight_checkpoint
  because: MySQL sorts the few checkpoints of one delegator in a correlated subquery.
- statement: "p.space_id = ? AND p.author_id <> ? AND p.status <> ? AND NOT EXISTS"
  finding: filesort at proposal
  because: MySQL sorts the proposals of a space that has about a hundred, as the seeded ones do. With thousands, it reads an index by their end.
- statement: "p.space_id = ? AND p.author_id <> ? AND p.status <> ? AND p.status <> 'SIGNING'"
  finding: filesort at proposal
  because: MySQL sorts the proposals of a space that has about a hundred, as the seeded ones do. With thousands, it reads an index by their end.
- statement: "p.space_id = ? AND p.status <> ? AND NOT EXISTS"
  finding: filesort at proposal
  because: MySQL sorts the proposals of a space that has about a hundred, as the seeded ones do. With thousands, it reads an index by their end.
- statement: "FROM log_queue ORDER BY sequence LIMIT"
  finding: filesort at log_queue
  because: MySQL sorts the queue while it is nearly empty. There is an index in this order for a backlog.
- statement: "r.banned AND r.lifted_at IS NULL AND r.id > ?"
  finding: filesort at removal
  because: Sorts the bans of one space, which are few.
- statement: "from session s1_0 where s1_0.account_id=? and s1_0.revoked_at is null"
  finding: filesort at session
  because: Sorts the open sessions of one person, which are few.
- statement: "WHERE i.space_id = ? AND i.id < ? ORDER BY i.id DESC"
  finding: filesort at invitation
  because: Sorts the invitations of one space when an admin lists those in all states. If the space has many of all, MySQL reads the primary key in order.
