INSERT INTO meeting (id, space_id, state, title, form, starts_at, ends_at, place, version, document, created_at, updated_at)
VALUES ($id, $space, IF($position = 1, 'NOTICED', 'CANCELED'), 'Meeting ${position}', 'HYBRID', $past, $future, 'Town hall', 1,
    $meeting, $past, $past);
INSERT INTO meeting_person (meeting_id, user_id) VALUES ($id, $owner);
INSERT INTO meeting_person (meeting_id, user_id) VALUES ($id, $member);
INSERT INTO meeting_file (meeting_id, file_hash) VALUES ($id, LOWER(HEX($id)));

-- Edited and reported comments.
INSERT INTO comment (id, proposal_id, author_id, body, created_at, revision, edited_at)
VALUES ($id, $proposal, $member, 'I agree.', $past, 2, $past);
INSERT INTO comment_revision (comment_id, revision, body, written_at) VALUES ($id, 1, 'I disagree.', $past);
INSERT INTO comment_report (comment_id, reporter_id, space_id, proposal_id, reason, reported_at, settled_at)
VALUES ($id, $owner, $space, $proposal, 'Off topic.', $past, IF($position % 3 = 0, NULL, $past));
INSERT INTO file_reference (proposal_id, subject_id, file_hash) VALUES ($proposal, $id, LOWER(HEX($id)));
INSERT INTO muted_member (space_id, user_id, muted_until, muted_at, muted_by, reason)
VALUES ($space, $id, $future, $past, $owner, 'Spam.');
INSERT INTO moderation_entry (id, space_id, action, moderator_id, user_id, reason, muted_until, acted_at)
VALUES ($id, $space, 'MEMBER_MUTED', $owner, $id, 'Spam.', $future, $past);
PER SPACE INSERT INTO closed_discussion (proposal_id, closed_at, closed_by, reason) VALUES ($vote, $past, $owner, 'Settled.');

INSERT INTO proposal_signature (proposal_id, user_id, signed_at) VALUES ($proposal, $member, $past);
INSERT INTO proposal_author (space_id, author_id) VALUES ($space, $member);
INSERT INTO proposal_action (proposal_id, position, execution_id, status, tries, done_at)
VALUES ($proposal, $position, $id, 'DONE', 1, $past);
INSERT INTO proposal_action_attempt (proposal_id, position, attempt, started_at) VALUES ($proposal, $position, 1, $past);
INSERT INTO calendar_address (space_id, user_id, key_hash, created_at) VALUES ($space, $id, UNHEX(SHA2($id, 256)), $past);
-- Negative numbers come before every change that the service counts, so they reorder no list.
INSERT INTO proposal_sort_history (change_number, proposal_id, listed_at, ends_at, changed_at)
VALUES (-1 - $number, $proposal, $past, $past, $future);
