-- The copies are marked as incomplete, so the service still asks user-service for the members.
PER SPACE INSERT IGNORE INTO space (id, slug, name, version, complete) VALUES ($space, $slug, $name, 0, FALSE);
PER SPACE INSERT INTO space_clock (space_id, version) VALUES ($space, 1);
INSERT IGNORE INTO member (space_id, account_id, role, active) VALUES ($space, $member, 'MEMBER', TRUE);
INSERT INTO proposal (id, space_id, author_id, number, title, phase, started_at, ends_at)
VALUES ($id, $space, $member, $position, 'Proposal ${position}', 'OVER', $past, $past);
INSERT INTO delegation (space_id, delegator_id, scope, delegate_id) VALUES ($space, $id, 'SPACE', $first);
INSERT INTO known_space_name (account_id, space_id, name) VALUES ($id, $space, $name);

INSERT INTO notification (account_id, id, kind, subject_id, space_id, actor_id, created_at, shown_at, read_at, mail_id)
VALUES ($owner, $id, 'JOIN_REQUESTED', $id, $space, $id, $past, $past, IF($position % 3 = 0, NULL, $past), $id);
INSERT INTO mail (id, kind, account_id, details, urgent, state, tries, give_up_at, created_at, ended_at)
VALUES ($id, 'JOIN_REQUESTED', $owner, '{}', FALSE, 'SENT', 1, $past, $past, $past);
INSERT INTO meeting_notice (meeting_id, recipient_id, state, changed_at)
VALUES ($first, $member, IF($position % 9 = 0, 'REFUSED', 'SENT'), $past);
INSERT INTO preference_set (account_id, version) VALUES ($id, 1);
INSERT INTO preference (account_id, kind, space_id, app, mail) VALUES ($id, 'RESULT', $space, 'AT_ONCE', 'DAILY');
INSERT INTO unsubscribed_address (id) VALUES ($id);

-- Queues with work that is not due.
INSERT INTO summary (account_id, due_at, planned) VALUES ($id, $future, TRUE);
INSERT INTO announcement (id, kind, subject_id, space_id, proposal_id, due_at, created_at)
VALUES ($id, 'VOTE_OPENED', $id, $space, $id, $future, $past);
INSERT INTO meeting_mailing (id, meeting_id, space_id, kind, due_at) VALUES ($id, $id, $space, 'REMINDER', $future);

-- The webhooks are switched off, so nothing is sent.
PER SPACE INSERT INTO webhook (id, space_id, url, events, active, version, created_by, created_at)
VALUES ($id, $space, 'https://seed.example/hook', 'proposal.published.v1', FALSE, 1, $owner, $past);
INSERT INTO webhook_delivery (id, webhook_id, space_id, event_id, event, body, state, tries, created_at)
VALUES ($id, $first, $space, $id, 'proposal.published.v1', '{}', 'DONE', 1, $past);
INSERT INTO webhook_attempt (delivery_id, attempt, started_at) VALUES ($id, 1, $past);
