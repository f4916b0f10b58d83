-- In the first meeting of a space, every third member has given a proxy, and the others have arrived.
INSERT INTO meeting (meeting_id, version, journal_entries, document) VALUES ($id, 1, IF($position = 1, $rows, 0), $meeting);
INSERT INTO meeting_journal (meeting_id, entry_no, pending, kind, member_id, holder_id, entered_at, entered_by)
VALUES ($first, $position, FALSE, IF($position % 3 = 0, 'PROXY', 'IN'), $member, IF($position % 3 = 0, $owner, NULL), $past,
    $owner);
PER SPACE INSERT INTO sheet (proposal_id, version, corrected, entered_by) VALUES ($vote, 1, TRUE, $owner);
INSERT INTO sheet_row (proposal_id, voter_id, choice) VALUES ($vote, $id, '1');
INSERT INTO sheet_correction (proposal_id, voter_id, entered_by, choice, changed_by) VALUES ($vote, $id, $member, '2', $owner);
INSERT INTO auditor_link (proposal_id, secret_hash, expires_at, space_id, kind)
VALUES ($id, UNHEX(SHA2($id, 256)), IF($position = 1, $future, $past), $space, 'MEETING');

INSERT INTO voter_space (voter_id, space_id) VALUES ($id, $space);
INSERT INTO electorate_invitee (proposal_id, invitation_id, invitee_id, weight, voter_id)
VALUES ($vote, $id, $id, 1, IF($position % 3 = 0, NULL, $member));
INSERT INTO ballot_reweighting (proposal_id, voter_id, overridden_by, revision, weight_before, weight_after, at)
VALUES ($vote, $id, $member, 1, 2, 1, $past);

-- Secret votes that have ended.
PER SPACE INSERT INTO trustee_group (space_id, id, state, threshold, named_by, named_at)
VALUES ($space, $id, 'RETIRED', 1, $owner, $past);
INSERT INTO trustee (space_id, group_id, seat, user_id) VALUES ($space, $first, $position, $id);
PER SPACE INSERT INTO secret_election (proposal_id, election, trustees, group_id, open_within_days)
VALUES ($vote, '{}', '[]', $first, 7);
INSERT INTO secret_credential (proposal_id, voter_id, credential) VALUES ($vote, $id, SHA2($id, 256));
INSERT INTO secret_ballot (proposal_id, voter_id, ballot) VALUES ($vote, $id, '{}');
INSERT INTO secret_decryption (proposal_id, owner, decryption) VALUES ($vote, $position, '{}');

-- The sequencer moves these records from the queue into the public log, and signs it.
INSERT INTO log_record (proposal_id, record_hash, kind, document)
VALUES ($vote, UNHEX(SHA2('{"salt":"${id}"}', 256)), 'ATTENDED', '{"salt":"${id}"}');
INSERT INTO log_queue (lane, id, entries) VALUES (0, $id, CONCAT($vote, UNHEX(SHA2('{"salt":"${id}"}', 256))));
