-- The election of a secret vote. sealed_keys has the server's key and the secret of the credentials, encrypted under a
-- setting; it becomes NULL with the result or the cancellation. due_at is when an instance looks at the vote next.
CREATE TABLE secret_election (
    proposal_id      BINARY(16)     NOT NULL,
    election         MEDIUMTEXT     CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    trustees         MEDIUMTEXT     CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    group_id         BINARY(16)     NULL,
    open_within_days INT            NOT NULL,
    sealed_keys      VARBINARY(128) NULL,
    tally            MEDIUMTEXT     CHARACTER SET ascii COLLATE ascii_bin NULL,
    totals           TEXT           CHARACTER SET ascii COLLATE ascii_bin NULL,
    due_at           DATETIME(6)    NULL,
    PRIMARY KEY (proposal_id),
    KEY ix_secret_election_due_at (due_at)
);

-- The public credential of each entry of the electorate. An invitee has it under the id of the invitee.
CREATE TABLE secret_credential (
    proposal_id BINARY(16) NOT NULL,
    voter_id    BINARY(16) NOT NULL,
    credential  CHAR(64)   CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    PRIMARY KEY (proposal_id, voter_id)
);

-- Each voter's last encrypted ballot, byte for byte. The table ballot has its hash in place of a choice.
CREATE TABLE secret_ballot (
    proposal_id BINARY(16) NOT NULL,
    voter_id    BINARY(16) NOT NULL,
    ballot      MEDIUMTEXT CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    PRIMARY KEY (proposal_id, voter_id)
);

-- The partial decryptions of the totals. Owner 1 is the server, and the trustees follow by their seats.
CREATE TABLE secret_decryption (
    proposal_id BINARY(16) NOT NULL,
    owner       INT        NOT NULL,
    decryption  MEDIUMTEXT CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    PRIMARY KEY (proposal_id, owner)
);

-- Trustees of a space: FORMING during the ceremony, READY while new votes use them, then RETIRED. A vote keeps the group
-- that it opened with.
CREATE TABLE trustee_group (
    space_id  BINARY(16)  NOT NULL,
    id        BINARY(16)  NOT NULL,
    state     VARCHAR(16) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    threshold INT         NOT NULL,
    named_by  BINARY(16)  NOT NULL,
    named_at  DATETIME(6) NOT NULL,
    PRIMARY KEY (space_id, id)
);

-- What each trustee has sent in the three rounds. The secrets in it are encrypted for the trustees.
CREATE TABLE trustee (
    space_id    BINARY(16)  NOT NULL,
    group_id    BINARY(16)  NOT NULL,
    seat        INT         NOT NULL,
    user_id     BINARY(16)  NOT NULL,
    certificate TEXT        CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NULL,
    polynomial  MEDIUMTEXT  CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NULL,
    share       MEDIUMTEXT  CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NULL,
    sent_at     DATETIME(6) NULL,
    PRIMARY KEY (space_id, group_id, seat),
    KEY ix_trustee_user (user_id, group_id)
);
