-- What the log commits to besides ballots: canonical JSON with a salt, never changed.
CREATE TABLE log_record (
    proposal_id BINARY(16) NOT NULL,
    record_hash BINARY(32) NOT NULL,
    kind        VARCHAR(32) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    document    MEDIUMTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    PRIMARY KEY (proposal_id, record_hash)
);

-- Entries that wait for their position, written by the transaction that they tell of: 48 bytes each, a proposal's id and a
-- hash. The lane keeps a row on the shard of its proposals.
CREATE TABLE log_queue (
    lane      TINYINT     NOT NULL,
    sequence  BIGINT      NOT NULL AUTO_INCREMENT,
    id        BINARY(16)  NOT NULL,
    queued_at DATETIME(6) NOT NULL DEFAULT CURRENT_TIMESTAMP(6),
    entries   MEDIUMBLOB  NOT NULL,
    PRIMARY KEY (lane, id),
    KEY ix_log_queue_sequence (sequence)
);

-- The log itself. It has one order, so all its tables are on one shard: their lane is always 0. The primary key gives each
-- position once, whatever number of sequencers there are, and the unique key logs each record once.
CREATE TABLE log_entry (
    lane        TINYINT    NOT NULL,
    position    BIGINT     NOT NULL,
    proposal_id BINARY(16) NOT NULL,
    record_hash BINARY(32) NOT NULL,
    PRIMARY KEY (lane, position),
    UNIQUE KEY uq_log_entry_record (proposal_id, record_hash),
    KEY ix_log_entry_proposal_position (proposal_id, position)
);

-- The hashes of the tiles above level 0: the roots of 256 entries, of 65,536, and so on.
CREATE TABLE log_node (
    lane     TINYINT    NOT NULL,
    level    TINYINT    NOT NULL,
    position BIGINT     NOT NULL,
    hash     BINARY(32) NOT NULL,
    PRIMARY KEY (lane, level, position)
);

-- The signed state, and the lease of the sequencer. Without a checkpoint, the sequencer begins under a new origin.
CREATE TABLE log_head (
    lane        TINYINT         NOT NULL,
    size        BIGINT          NOT NULL,
    subtrees    VARBINARY(2048) NOT NULL,
    checkpoint  TEXT            CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NULL,
    witnessed   TEXT            CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NULL,
    leader      BINARY(16)      NULL,
    lease_until DATETIME(6)     NULL,
    PRIMARY KEY (lane)
);
INSERT INTO log_head (lane, size, subtrees) VALUES (0, 0, '');

-- Every public key that has signed. Private keys are never stored.
CREATE TABLE log_key (
    lane         TINYINT      NOT NULL,
    verifier_key VARCHAR(400) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    from_size    BIGINT       NOT NULL,
    since        DATETIME(6)  NOT NULL,
    PRIMARY KEY (lane, verifier_key)
);
