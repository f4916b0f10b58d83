-- $id is also a suspended account. It gets the rows that would change how a seeded member signs in.
INSERT INTO account (id, handle, display_name, email, email_key, email_verified_at, status, created_at, updated_at, version)
VALUES ($id, 'suspended-${number}', 'Suspended ${number}', 'suspended-${number}@seed.example',
    'suspended-${number}@seed.example', $past, 'SUSPENDED', $past, $past, 0);
INSERT INTO account_suspension (account_id, reason, suspended_at) VALUES ($id, 'Spam.', $past);
INSERT INTO audit_entry (id, kind, actor_id, account_id, space_id, reason, details, recorded_at)
VALUES ($id, ELT(1 + $number % 3, 'ACCOUNT_SUSPENDED', 'ACCOUNT_RESTORED', 'SPACE_REOPENED'), $owner, $id, $space,
    'Reviewed.', '{}', $past);
INSERT INTO session (id, account_id, user_agent, address, generation, created_at, last_used_at, idle_expires_at, expires_at,
    revoked_at, revoked_because)
VALUES ($id, $id, '', '', 1, $past, $past, $future, $future, $past, 'ACCOUNT_SUSPENDED');
INSERT INTO refresh_token (token_hash, session_id, generation, issued_at) VALUES (UNHEX(SHA2($id, 256)), $id, 1, $past);
INSERT INTO program_token (id, account_id, name, scope, secret_hash, created_at, expires_at, revoked_at)
VALUES ($id, $id, 'A script', 'READ', UNHEX(SHA2($id, 256)), $past, $future, $past);
INSERT INTO passkey (id, account_id, name, credential_id, credential, transports, sign_count, backup_eligible, backed_up,
    created_at)
VALUES ($id, $id, 'A phone', $id, $id, 'internal', 0, FALSE, FALSE, $past);
INSERT INTO totp (account_id, confirmed, secret, last_step, failures, created_at) VALUES ($id, TRUE, $id, 0, 0, $past);
INSERT INTO recovery_code (account_id, number, code_hash, created_at, used_at) VALUES ($id, 1, '', $past, $past);
INSERT INTO linked_identity (id, account_id, issuer, subject, original, created_at)
VALUES ($id, $id, 'https://seed.example', '${id}', TRUE, $past);
INSERT INTO used_token (id, expires_at) VALUES ($id, $future);
INSERT INTO used_sign_in_attempt (state_hash, expires_at) VALUES (UNHEX(SHA2($id, 256)), $future);
INSERT INTO file_reference (subject_id, file_hash) VALUES ($id, LOWER(HEX($id)));

-- Spaces keep their default settings and limits. The service may have listed a space already.
PER SPACE INSERT INTO space_settings (space_id, version, content, sha256, set_by, set_at)
VALUES ($space, 1,
    '{"onlyByProposal":false,"proposing":{"actionsRole":"OWNER","role":"MEMBER","threshold":"0"},"signOffs":{"count":0,"role":"MEMBER"},"timelock":{"challengeSeconds":0,"graceSeconds":1209600,"minDelaySeconds":0,"vetoRoles":["GUARDIAN"]}}',
    '9874716efaaa40abe8dde79bc552346a476f11d38a96dab99b762a22123add51', $owner, $past);
PER SPACE INSERT INTO space_limits (space_id, version) VALUES ($space, 1);
PER SPACE INSERT INTO weight_scale (space_id, effective_at, weight_decimals) VALUES ($space, $past, 0);
PER SPACE INSERT IGNORE INTO space_listing (space_id, members, joined_members, recount_at) VALUES ($space, 0, 0, $past);
INSERT INTO space_execution (space_id, execution_id, proposal_id, order_hash, result, executed_at)
VALUES ($space, $id, $proposal, SHA2($id, 256), 'Done.', $past);
INSERT INTO change_entry (space_id, changed_at, id, kind, account_id, changed_by, value_before, value_after)
VALUES ($space, $past, $id, IF($position % 3 = 0, 'ROLE', 'WEIGHT'), $member, $owner,
    IF($position % 3 = 0, 'AUTHOR', '2'), IF($position % 3 = 0, 'MEMBER', '1'));

-- Joining and leaving. A third of the invitations is pending.
INSERT INTO invitation (id, space_id, kind, address, mailbox, role, message, state, invited_by, created_at, sent_at,
    expires_at, answered_at, answered_by, uses)
VALUES ($id, $space, 'ADDRESS', 'invited-${number}@seed.example', 'invited-${number}@seed.example', 'MEMBER', '',
    IF($position % 3 = 0, 'PENDING', 'ACCEPTED'), $owner, $past, $past, IF($position % 3 = 0, $future, $past),
    IF($position % 3 = 0, NULL, $past), IF($position % 3 = 0, NULL, $member), 0);
INSERT INTO join_request (space_id, account_id, id, message, state, asked_at)
VALUES ($space, $id, $id, '', IF($position % 3 = 0, 'PENDING', 'WITHDRAWN'), $past);
INSERT INTO removal (space_id, id, account_id, banned, reason, removed_by, removed_at)
VALUES ($space, $id, $id, $position % 2, 'Spam.', $owner, $past);
INSERT INTO register_entry (space_id, person_id, member_number, postal_address)
VALUES ($space, $member, '${position}', '${position} High Street');

-- The codes in the letters of each space's first meeting.
INSERT INTO mail_link (id, kind, account_id, address, subject_id, created_at, expires_at)
VALUES ($id, 'BALLOT', $member, '', $space, $past, $future);
INSERT INTO meeting_link (meeting_id, account_id, link_id, code_hash, created_at)
VALUES ($first, $member, $id, UNHEX(SHA2($id, 256)), $past);

-- Tokens with complete readings; the first reading of each has holders. No space uses them, so no chain is asked.
PER SPACE INSERT INTO chain_token (id, chain_id, contract, name, symbol, decimals, total_supply, has_delegates, seen_block,
    first_block, scanned_block, state, asked_at)
VALUES ($id, 31337, UNHEX(LEFT(SHA2($space, 256), 40)), $name, 'SEED', 18, 1000000000000, TRUE, 1, 1, 1000000, 'READY', $future);
INSERT INTO token_address (token_id, holder_id, address) VALUES ($first, $id, UNHEX(LEFT(SHA2($id, 256), 40)));
INSERT INTO token_reading (id, token_id, kind, read_at, state, block_number, block_hash, block_time, waiting_for, due_at,
    created_at, expires_at)
VALUES ($id, $first, 'VOTE', $past, 'COMPLETE', $position, CONCAT('0x', SHA2($id, 256)), $past, 'HOLDERS', $past, $past, $future);
INSERT INTO token_holding (reading_id, holder_id, address, balance, delegate_id, delegate)
VALUES ($first, $id, UNHEX(LEFT(SHA2($id, 256), 40)), $position,
    IF($position % 3 = 0, $first, NULL), IF($position % 3 = 0, UNHEX(LEFT(SHA2($first, 256), 40)), NULL));
